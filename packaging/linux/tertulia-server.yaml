# The package for servers, for nfpm. packaging/linux/build sets the variables.
name: tertulia-server
version: ${VERSION}
arch: ${ARCH}
maintainer: ${MAINTAINER}
section: net
license: MIT
description: |-
  group chat without a server - a member that is always there
  Each member's computer keeps the whole conversation, and the computers talk
  to each other directly, encrypted. A member that is always on passes messages
  to those who come later, and helps the others to find each other.
  It can also run as a mailbox, which keeps messages without reading them.

  This package has the program without its window, and a service for systemd.
conflicts: [tertulia] # both have /usr/bin/tertulia
recommends: [ca-certificates] # --domain verifies the certificate authority with them
contents:
  - {src: "${USR}", dst: /usr, type: tree, expand: true}
  - {src: packaging/linux/tertulia.toml, dst: /etc/tertulia.toml, type: config|noreplace, file_info: {mode: 0644}}
scripts:
  postinstall: packaging/linux/after-install
  preremove: packaging/linux/before-remove
  postremove: packaging/linux/after-remove
rpm:
  buildhost: localhost
overrides:
  deb:
    depends: [passwd]
  rpm:
    depends: [/usr/sbin/useradd]
