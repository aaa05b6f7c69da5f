# An answer to a request is not unread on the linked device.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all settle
ana link
all settle
bob direct ana
bob say ana+bob m1
all settle
all settle
ana quit
ana2 accept
ana2 say ana+bob m2
all settle
ana start 0s
all settle
