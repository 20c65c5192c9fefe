#compdef mkctl
# Completion of mkctl for zsh, written by 'mkctl completion zsh'.
_mkctl() {
    local -a found
    local line
    while IFS= read -r line; do
        # _describe takes 'name:meaning'.
        found+=("${${line%%$'\t'*}//:/\\:}:${line#*$'\t'}")
    done < <(mkctl complete -- "${(@)words[2,CURRENT-1]}" "$PREFIX" 2>/dev/null)
    if (( ${#found} )); then
        _describe mkctl found
    else
        _files
    fi
}
if [[ ${funcstack[1]} == _mkctl ]]; then
    _mkctl "$@"
else
    compdef _mkctl mkctl
fi
