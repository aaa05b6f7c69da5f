# A request that was read under an earlier name is read on a device that is linked later.
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
all compare
dee direct ana
dee say ana+dee m1
all compare
ana read ana+dee
all wait 3s
dee quit
ana name
ana link
all compare
