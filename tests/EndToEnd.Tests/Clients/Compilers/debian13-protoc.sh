#!/bin/sh
# Unpacks the protobuf compiler of Debian 13 into a folder, without installing it.
#
# usage: debian13-protoc.sh FOLDER      makes FOLDER/protoc
#
# This machine may have another release: the compiler runs with its own C library.
set -eu
mkdir -p "$1/apt/lists/partial" "$1/apt/cache/archives/partial" "$1/root"
folder=$(cd "$1" && pwd)
archive=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' | grep -m1 '/debian/*$')
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $archive trixie main" >"$folder/apt/sources.list"
apt() {
    apt-get -qq -o Dir::Etc::sourcelist="$folder/apt/sources.list" -o Dir::Etc::sourceparts=/dev/null \
        -o Dir::State::lists="$folder/apt/lists" -o Dir::State::status=/dev/null -o Dir::Cache="$folder/apt/cache" \
        -o APT::Sandbox::User=root "$@"
}
apt -o Acquire::Languages=none update
cd "$folder/apt"
apt download protobuf-compiler libprotoc32t64 libprotobuf32t64 libc6 libstdc++6 libgcc-s1 zlib1g libprotobuf-dev
for package in *.deb; do
    dpkg-deb -x "$package" "$folder/root"
done
libraries=$folder/root/usr/lib/x86_64-linux-gnu
cat >"$folder/protoc" <<END
#!/bin/sh
exec $libraries/ld-linux-x86-64.so.2 --library-path $libraries $folder/root/usr/bin/protoc -I$folder/root/usr/include "\$@"
END
chmod +x "$folder/protoc"
