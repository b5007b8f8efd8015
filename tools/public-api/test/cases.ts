/** A declaration before and after, and what must be told of it. */
export interface Case {
  readonly title: string;
  readonly before: string;
  readonly after: string;
  readonly told: readonly string[];
}

const options = 'export interface Options { readonly size?: number; readonly name: string }';
const act = 'export declare function act(options: Options): void;';
const result = 'export interface Outcome { readonly done: boolean; readonly note?: string }';
const run = 'export declare function run(): Outcome;';

export const breaking: readonly Case[] = [
  {
    title: 'an export is gone',
    before: 'export declare const a: 1, b: 2;',
    after: 'export declare const a: 1;',
    told: ['b: is no longer exported'],
  },
  {
    title: 'a type is gone',
    before: 'export type Mode = "a";\nexport declare const x: 1;',
    after: 'export declare const x: 1;',
    told: ['Mode: is no longer exported'],
  },
  {
    title: 'a class is only a type',
    before: 'export declare class Trouble extends Error {}',
    after: 'declare class Trouble extends Error {}\nexport type { Trouble };',
    told: ['Trouble: is no longer exported as a value'],
  },
  {
    title: 'a parameter must be given',
    before: 'export declare function f(a: string, b?: number): void;',
    after: 'export declare function f(a: string, b: number): void;',
    told: ['f(b): must be given now'],
  },
  {
    title: 'a parameter is new and must be given',
    before: 'export declare function f(a: string): void;',
    after: 'export declare function f(a: string, b: number): void;',
    told: ['f(b): is new and must be given'],
  },
  {
    title: 'a parameter is no longer heeded',
    before: 'export declare function f(a: string, b: number): void;',
    after: 'export declare function f(a: string): void;',
    told: ['f(b): is gone'],
  },
  {
    title: 'a parameter takes less',
    before: 'export declare function f(a: string | number): void;',
    after: 'export declare function f(a: string): void;',
    told: ['f(a): no longer takes number; it takes string'],
  },
  {
    title: 'a choice is gone',
    before: 'export declare function f(order: "oldest" | "newest"): void;',
    after: 'export declare function f(order: "oldest"): void;',
    told: ['f(order): no longer takes "newest"; it takes "oldest"'],
  },
  {
    title: 'a result may be missing',
    before: 'export declare function f(): string;',
    after: 'export declare function f(): string | undefined;',
    told: ['f(): may be missing now'],
  },
  {
    title: 'a result is wider',
    before: 'export declare function f(): string;',
    after: 'export declare function f(): string | number;',
    told: ['f(): may be number now; it was string'],
  },
  {
    title: 'a result comes later',
    before: 'export declare function f(): string;',
    after: 'export declare function f(): Promise<string>;',
    told: ['f(): may be Promise<string> now; it was string'],
  },
  {
    title: 'a promised list holds more kinds',
    before: 'export declare function f(): Promise<readonly string[]>;',
    after: 'export declare function f(): Promise<readonly (string | null)[]>;',
    told: ['f()[][]: may be null now; it was string'],
  },
  {
    title: 'a code is no longer taken',
    before: 'export declare function f(code: "NO_SLOT" | "PAUSED"): void;',
    after: 'export declare function f(code: "NO_SLOT"): void;',
    told: ['f(code): no longer takes "PAUSED"; it takes "NO_SLOT"'],
  },
  {
    title: 'a constant has another value',
    before: 'export declare const mark: "a/b";',
    after: 'export declare const mark: "a/c";',
    told: ['mark: may be "a/c" now; it was "a/b"'],
  },
  {
    title: 'an option is gone',
    before: `${options}\n${act}`,
    after: `export interface Options { readonly name: string }\n${act}`,
    told: ['Options.size: is gone'],
  },
  {
    title: 'an option must be given',
    before: `${options}\n${act}`,
    after: `export interface Options { readonly size: number; readonly name: string }\n${act}`,
    told: ['Options.size: must be given now'],
  },
  {
    title: 'an option is new and must be given',
    before: `${options}\n${act}`,
    after: `${options.replace(' }', '; readonly kind: string }')}\n${act}`,
    told: ['Options.kind: is new and must be given'],
  },
  {
    title: 'a field of a result is gone',
    before: `${result}\n${run}`,
    after: `export interface Outcome { readonly done: boolean }\n${run}`,
    told: ['Outcome.note: is gone'],
  },
  {
    title: 'a field of a result may be missing',
    before: `${result}\n${run}`,
    after: `${result.replace('done:', 'done?:')}\n${run}`,
    told: ['Outcome.done: may be missing now'],
  },
  {
    title: 'a callback hears less',
    before: 'export declare function watch(heard: (name: string, at: number) => void): void;',
    after: 'export declare function watch(heard: (name: string) => void): void;',
    told: ['watch(heard)(at): is gone'],
  },
  {
    title: 'a method of a port takes less',
    before:
      'export interface Client { get(name: string, limit?: number): void }\nexport declare function client(): Client;',
    after:
      'export interface Client { get(name: string, limit: number): void }\nexport declare function client(): Client;',
    told: ['Client.get(limit): must be given now'],
  },
  {
    title: 'a port that users write needs more',
    before:
      'export interface Store { read(): string }\nexport declare function use(store: Store): void;',
    after:
      'export interface Store { read(): string; write(text: string): void }\nexport declare function use(store: Store): void;',
    told: ['Store.write: is new and must be given'],
  },
  {
    title: 'a class is made from more',
    before: 'export declare class Trouble { constructor(place: string); }',
    after: 'export declare class Trouble { constructor(place: string, detail: string); }',
    told: ['Trouble(detail): is new and must be given'],
  },
  {
    title: 'an alternative of a result is new',
    before:
      'export declare function f(): { readonly do: "wait" } | { readonly do: "go"; readonly to: string };',
    after:
      'export declare function f(): { readonly do: "wait" } | { readonly do: "go"; readonly to: string } | { readonly do: "stop" };',
    told: [
      'f(): may be { readonly do: "stop"; } now; it was { readonly do: "wait"; } | { readonly do: "go"; readonly to: string; }',
    ],
  },
  {
    title: 'a type that no function speaks of loses a field',
    before: 'export interface Kind { readonly spec?: { readonly size?: number } }',
    after: 'export interface Kind { readonly spec?: { readonly length?: number } }',
    told: ['Kind.spec.size: is gone'],
  },
];

export const harmless: readonly Omit<Case, 'told'>[] = [
  {
    title: 'an export is new',
    before: 'export declare const a: 1;',
    after: 'export declare const a: 1, b: 2;',
  },
  {
    title: 'a parameter is new and may be left out',
    before: 'export declare function f(a: string): void;',
    after: 'export declare function f(a: string | number, b?: number): void;',
  },
  {
    title: 'a parameter is new beside one whose type depends on a type parameter',
    before:
      'interface Kinds { a: 1 }\nexport declare function f<K extends keyof Kinds>(found: Kinds[K] | undefined): void;',
    after:
      'interface Kinds { a: 1 }\nexport declare function f<K extends keyof Kinds>(found: Kinds[K] | undefined, b?: 1): void;',
  },
  {
    title: 'an option is new',
    before: `${options}\n${act}`,
    after: `${options.replace(' }', '; readonly kind?: string }')}\n${act}`,
  },
  {
    title: 'a list of codes grows',
    before: 'export declare function f(): "NO_SLOT" | "PAUSED" | undefined;',
    after: 'export declare function f(): "NO_SLOT" | "PAUSED" | "MANUAL" | undefined;',
  },
  {
    title: 'a result tells more',
    before: `${result}\n${run}`,
    after: `${result.replace(' }', '; readonly kind: string }')}\n${run}`,
  },
  {
    title: 'a result is narrower',
    before: 'export declare function f(): string | undefined;',
    after: 'export declare function f(): "a";',
  },
  {
    title: 'a class has other secrets',
    before: 'export declare class Box {\n  private a;\n  read(): string;\n}',
    after: 'export declare class Box {\n  #private;\n  read(): string;\n}',
  },
  {
    title: 'a function that is generic in another way',
    before: 'export declare function first<T>(list: readonly T[]): T | undefined;',
    after:
      'export declare function first<Item>(list: readonly Item[], from?: number): Item | undefined;',
  },
  {
    title: 'a method of the language gives way to our own',
    before: 'export declare function f(): Pick<Date, "toString">;',
    after: 'export declare function f(): { toString(): string };',
  },
  {
    title: 'a conditional type is as it was',
    before: 'export type Loose<T> = T extends string ? string : T;',
    after: 'export type Loose<T> = T extends string ? string : T;',
  },
  {
    title: 'a type with a brand grows',
    before: 'declare const brand: unique symbol;\nexport interface Branded { readonly [brand]: 1 }',
    after:
      'declare const brand: unique symbol;\nexport interface Branded { readonly [brand]: 1; readonly note?: string }',
  },
  {
    title: 'a type grows of which a union picks two parts',
    before:
      "interface Pool { a: string; b: number }\nexport declare function f(part: Pick<Pool, 'a'> | Pick<Pool, 'b'>): void;",
    after:
      "interface Pool { a: string; b: number; c?: 1 }\nexport declare function f(part: Pick<Pool, 'a'> | Pick<Pool, 'b'>): void;",
  },
  {
    title: 'the members of a union differ only inside a field',
    before:
      'export declare function f(profile: { spec?: { regions: string } } | { spec?: { parent: string } }): void;',
    after:
      'export declare function f(profile: { spec?: { regions: string } } | { spec?: { parent: string } }, b?: 1): void;',
  },
  {
    title: 'a parameter is new beside a Date or an object with the keys of one',
    before: 'export declare function f(time: Date | { [Key in keyof Date]: {} }): void;',
    after: 'export declare function f(time: Date | { [Key in keyof Date]: {} }, b?: 1): void;',
  },
  {
    title: 'a type has moved',
    before:
      'export interface Options { readonly a: string }\nexport declare function f(options: Options): void;',
    after:
      'interface Base { readonly a: string }\nexport type Options = Base;\nexport declare function f(options: Base): void;',
  },
];
