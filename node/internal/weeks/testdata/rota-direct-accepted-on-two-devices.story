# Each of ana's computers takes bob's request, and she accepts on both before they meet. She counts as one person throughout.
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
all compare
bob quit
ana link
all compare
all sleep 3h
bob start 0s
ana2 start 0s
all compare
bob direct ana
bob say ana+bob m1
all compare
all sleep 3h
ana start 0s
bob start 0s
all compare
ana accept
all compare
all sleep 3h
ana2 start 0s
ana2 accept
ana start 0s
all compare
