#!/usr/bin/env bash
# The first process of new mount, network and pid namespaces (see Sandbox). It shows the machine's root through an overlay whose
# changes go to memory, and ends with its standard input. Arguments: an empty directory, and one that appears read-only as /mnt.
set -euo pipefail
mount -t tmpfs sandbox "$1"
cd "$1"
mkdir upper work root
mount -t overlay sandbox -o lowerdir=/,upperdir=upper,workdir=work root
mount -t proc proc root/proc
mount --rbind /dev root/dev
# Without /run/systemd, the package's scripts cannot reach the machine's systemd.
mount -t tmpfs sandbox root/run
mount -t tmpfs sandbox root/tmp
mount --bind -o ro "$2" root/mnt
ip link set lo up
exec chroot root bash -c 'echo ready; read -r'
