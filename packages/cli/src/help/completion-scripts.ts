// The scripts that `kubectl inplace completion` prints. Each calls `kubectl-inplace __complete`,
// which prints one choice a line, and then `:0` to offer file names or `:4` to offer none.

export const shells = ['bash', 'zsh', 'fish', 'kubectl'] as const;

export type Shell = (typeof shells)[number];

const bash = `# eval "$(kubectl-inplace completion bash)"
_kubectl_inplace() {
  local line="\${COMP_LINE:0:COMP_POINT}" word choice
  local -a words
  # COMP_WORDS is also split at = and :, which flags and contexts contain.
  read -a words <<<"\${line//[\\"\\']/}"
  [[ $line == *[[:space:]] ]] && words+=('')
  word="\${words[\${#words[@]} - 1]}"
  [[ $word == -*=* ]] && word="\${word#*=}"
  [[ $word == *:* && $COMP_WORDBREAKS == *:* ]] && word="\${word%:*}:" || word=''
  COMPREPLY=()
  while IFS=$'\\t' read -r choice _; do
    case "$choice" in
      :0) compopt -o default 2>/dev/null ;;
      :*) ;;
      *) COMPREPLY+=("\${choice#"$word"}") ;;
    esac
  done < <(kubectl-inplace __complete "\${words[@]:1}" 2>/dev/null)
}
complete -F _kubectl_inplace kubectl-inplace
`;

const zsh = `# eval "$(kubectl-inplace completion zsh)"
_kubectl_inplace() {
  local -a lines choices
  lines=("\${(@f)$(kubectl-inplace __complete "\${(@Q)words[2,CURRENT-1]}" "$PREFIX" 2>/dev/null)}")
  [[ $PREFIX == -*=* ]] && compset -P 1 '*='
  if [[ $lines[-1] == :0 ]]; then
    _files
  else
    choices=("\${(@)\${(@)lines[1,-2]//:/\\\\:}/$'\\t'/:}")
    _describe choices choices
  fi
}
compdef _kubectl_inplace kubectl-inplace
`;

const fish = `# kubectl-inplace completion fish | source
function __kubectl_inplace
  set -l word (commandline -ct)
  set -l flag (string match -r -- '^-[^=]*=' "$word")
  set -l lines (kubectl-inplace __complete (commandline -opc)[2..] "$word" 2>/dev/null)
  if test "$lines[-1]" = :0
    set lines (__fish_complete_path (string replace -r -- '^-[^=]*=' '' "$word"))
  end
  for line in (string match -v -- :4 $lines)
    printf '%s%s\\n' "$flag" $line
  end
end
complete -c kubectl-inplace -f -a '(__kubectl_inplace)'
`;

const kubectl = `#!/bin/sh
# Save it as kubectl_complete-inplace on the PATH and make it executable.
exec kubectl-inplace __complete "$@"
`;

/**
 * The script for a shell completes `kubectl-inplace`. The script for `kubectl` is the executable
 * that kubectl calls to complete `kubectl inplace`.
 */
export const completionScripts: Readonly<Record<Shell, string>> = { bash, zsh, fish, kubectl };
