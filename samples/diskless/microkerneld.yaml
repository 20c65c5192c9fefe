# The settings of all hosts.
cluster: lab
boot-token-file: /etc/microkernel/boot-token
data-dir: /var/lib/microkernel
pki-dir: /var/lib/microkernel/pki
