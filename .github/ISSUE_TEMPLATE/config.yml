contact_links:
  - name: Report a vulnerability
    url: https://github.com/gardener-inplace/gardener-inplace/security/advisories/new
    about: Please report security problems privately.
