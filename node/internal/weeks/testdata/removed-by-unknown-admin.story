# A member who is away is removed by a device that became an administrator in the meantime.
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
all settle
bob quit
ana link
all settle
ana2 remove g1 bob
all settle
