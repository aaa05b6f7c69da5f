# The package for desktops, for nfpm. packaging/linux/build sets the variables.
name: tertulia
version: ${VERSION}
arch: ${ARCH}
maintainer: ${MAINTAINER}
section: net
license: MIT
description: |-
  group chat without a server
  Each member's computer keeps the whole conversation, and the computers talk
  to each other directly, encrypted. All see the messages in the same order.

  This package has the window, and all commands for the terminal.
conflicts: [tertulia-server] # both have /usr/bin/tertulia
recommends: [xdg-utils]
contents:
  - {src: "${USR}", dst: /usr, type: tree, expand: true}
rpm:
  buildhost: localhost
# The program opens the libraries of X11 and OpenGL when it needs them, so no tool finds them.
overrides:
  deb:
    depends: ["libc6 (>= ${GLIBC})", libgl1, libx11-6, libxcursor1, libxi6, libxinerama1, libxrandr2, libxrender1, libxxf86vm1]
    recommends: [xdg-utils, fonts-noto-core, "fonts-noto-cjk | fonts-wqy-microhei", "libpulse0 | libasound2", libhunspell-1.7-0, hunspell-en-us]
    suggests: [xwayland, hunspell-pt-br]
  rpm:
    depends:
      - libc.so.6(GLIBC_${GLIBC})(64bit)
      - libGL.so.1()(64bit)
      - libX11.so.6()(64bit)
      - libXcursor.so.1()(64bit)
      - libXi.so.6()(64bit)
      - libXinerama.so.1()(64bit)
      - libXrandr.so.2()(64bit)
      - libXrender.so.1()(64bit)
      - libXxf86vm.so.1()(64bit)
