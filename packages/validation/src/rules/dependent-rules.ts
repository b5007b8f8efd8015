// Says which rules look at versions. Forms and planners judge many Shoots that differ in nothing
// else, and run the other rules only once.

/** The kind of version that an update changes. */
export type VersionKind = 'image' | 'kubernetes';

/**
 * The ids of the rules whose results depend on each kind of version. A test makes sure that every
 * other rule is known to be independent. The rules under `minor` look only at the minor of a
 * Kubernetes version, and treat all minors above the newest known one alike.
 */
export const dependentRules: Readonly<Record<VersionKind | 'minor', readonly string[]>> = {
  image: [
    'STRICT-01',
    'STRICT-02',
    'STRICT-04',
    'V-ADM-01',
    'V-ADM-02',
    'V-ADM-03',
    'V-ADM-05',
    'V-ADM-07',
    'V-ADM-08',
    'V-ADM-10',
    'V-ADM-16',
    'V-ADM-18',
    'V-SHOOT-07',
    'V-SHOOT-14',
    'V-SHOOT-15',
    'V-SHOOT-16',
    'V-SHOOT-18',
    'V-SHOOT-32',
    'V-SHOOT-35',
    'VOCABULARY-01',
  ],
  kubernetes: [
    'STRICT-03',
    'V-ADM-06',
    'V-ADM-07',
    'V-ADM-16',
    'V-ADM-18',
    'V-SHOOT-10',
    'V-SHOOT-11',
    'V-SHOOT-12',
    'V-SHOOT-13',
    'V-SHOOT-18',
    'V-SHOOT-19',
    'V-SHOOT-20',
    'V-SHOOT-32',
    'V-SHOOT-34',
  ],
  minor: [
    'V-ADM-12',
    'V-SHOOT-27b',
    'V-SHOOT-28b',
    'V-SHOOT-49',
    'V-SHOOT-50',
    'V-SHOOT-51',
    'V-SHOOT-53',
    'V-SHOOT-54',
  ],
};
