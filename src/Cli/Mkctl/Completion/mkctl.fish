# Completion of mkctl for fish, written by 'mkctl completion fish'.
function __mkctl_complete
    set -l words (commandline -opc) (commandline -ct)
    set -l found (mkctl complete -- $words[2..-1] 2>/dev/null)
    if test (count $found) -gt 0
        printf '%s\n' $found
    else
        __fish_complete_path (commandline -ct)
    end
end
complete -c mkctl -f -a '(__mkctl_complete)'
