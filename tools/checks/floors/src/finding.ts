export interface Finding {
  readonly severity: 'error' | 'warning';
  readonly where: string;
  readonly what: string;
}
