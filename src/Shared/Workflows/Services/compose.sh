#!/bin/sh
# The agent ocf:heartbeat:docker-compose calls this in place of docker-compose, and monitors what "ps" prints.
set -eu
project=@PROJECT@
directory='@DIRECTORY@'
here=$(dirname "$0")
servers=/run/$project.servers
created=/run/$project.containers

compose() {
    [ ! -e "$here/environment" ] || set -- --env-file "$here/environment" "$@"
    docker compose --project-name "$project" --project-directory "$directory" --file "$here/compose.yaml" "$@"
}

containers() {
    docker ps --all --quiet --no-trunc --filter "label=com.docker.compose.project=$project"
}

inspect() {
    containers | xargs --no-run-if-empty docker inspect --format "$1"
}

refuse() {
    echo "ocf-exit-reason:$1" >&2
    exit 1
}

docker_is_gone() {
    ! grep -qsx dockerd /proc/[0-9]*/comm
}

# Containers can outlive Docker. Their control groups are named after them.
processes() {
    grep -ls --fixed-strings --file "$created" /proc/[0-9]*/cgroup | cut -d/ -f3
}

all_is_gone() {
    docker_is_gone && [ -z "$(processes)" ]
}

# Whether a directory is, or would be made, on a disk that this host mounts at its boot.
is_local() {
    [ -d "$1" ] || [ ! -e "$1" ] || return 1
    existing=$1
    until [ -e "$existing" ]; do existing=$(dirname "$existing"); done
    point=$(findmnt --first-only --noheadings --output TARGET --target "$existing")
    [ "$point" = / ] || findmnt --fstab --evaluate --noheadings --output SOURCE --mountpoint "$point" | grep -q ^/dev/
}

check_mounts() {
    inspect '{{range .Mounts}}{{.Type}}|{{.RW}}|{{.Source}}|{{.Destination}}{{println}}{{end}}' |
        while IFS='|' read -r type writable source path; do
            if [ "$type" = volume ] || { [ "$type:$writable" = bind:true ] && is_local "$source"; }; then
                refuse "the data in $path would stay on this host: use a relative path on a volume, a tmpfs, or :ro"
            elif [ "$type:$writable" = bind:false ] && [ ! -e "$source" ]; then
                refuse "$source is missing, and Docker would put an empty directory in its place"
            fi
        done
}

# The agent takes a failed "ps" or "down" to mean that nothing runs. So they are repeated until its timeout.
case " $* " in
*" up "*)
    containers >/dev/null || refuse "Docker does not run on this host"
    mkdir -p "$directory"
    [ ! -e "$here/environment" ] || [ -e "$directory/.env" ] || ln -sf "$here/environment" "$directory/.env"
    compose up --no-start --no-build --pull never --force-recreate --remove-orphans ||
        refuse "Compose cannot create the containers: the file is wrong, or an image is missing; see 'mkctl logs'"
    containers >"$created"
    check_mounts
    inspect '{{.ID}} {{.HostConfig.RestartPolicy.Name}}' | awk '$2 ~ /always|unless-stopped/ { print $1 }' >"$servers"
    # Docker would otherwise start them at a boot, while they run on another host.
    containers | xargs docker update --restart no >/dev/null
    compose up --detach --no-recreate --no-build --pull never
    ;;
*" ps "*)
    until containers >/dev/null && states=$(inspect '{{.ID}} {{.State.Running}} {{.State.ExitCode}}'); do
        if all_is_gone; then exit 0; fi
        sleep 1
    done
    # A container may end with 0, unless Docker was told to restart it then.
    { [ ! -e "$servers" ] || cat "$servers"; echo "$states" | awk '$2 == "true" || $3 { print $1 }'; } | sort -u
    ;;
*" down "*)
    # Without the file, which may have changed since the start.
    cd /
    # A stop that runs out of time gets the host fenced, so the containers are killed before that.
    patience=$((${OCF_RESKEY_CRM_meta_timeout:-300000} * 3 / 4000))
    timeout "$patience" docker compose --project-name "$project" down --remove-orphans || :
    if docker_is_gone; then
        processes | xargs --no-run-if-empty kill || :
        for _ in $(seq $((patience / 8))); do all_is_gone || sleep 1; done
    fi
    until { found=$(containers) && [ -z "$found" ]; } || all_is_gone; do
        processes | xargs --no-run-if-empty kill -KILL || :
        echo "$found" | xargs --no-run-if-empty docker rm --force || :
        sleep 1
    done
    rm -f "$servers" "$created"
    ;;
*)
    exec docker compose "$@"
    ;;
esac
