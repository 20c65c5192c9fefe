# Completion of mkctl for bash, written by 'mkctl completion bash'.
_mkctl() {
    local line=${COMP_LINE:0:COMP_POINT} words word colon
    read -ra words <<<"$line"
    [[ $line != *[[:space:]] ]] || words+=('')
    word=${words[-1]}
    local IFS=$'\n'
    COMPREPLY=($(mkctl complete -- "${words[@]:1}" 2>/dev/null | cut -f1))
    # Readline takes for a word only what stands after the last colon.
    if [[ $word == *:* && $COMP_WORDBREAKS == *:* ]]; then
        colon=${word%"${word##*:}"}
        COMPREPLY=("${COMPREPLY[@]#"$colon"}")
    fi
}
complete -o bashdefault -o default -F _mkctl mkctl
