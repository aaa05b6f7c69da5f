# The only voter is restored while the other member is away, and both write meanwhile.
all network 30ms 0
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
ana backup
ana say g1 m1
bob say g1 m2
all settle
bob cut
ana restore
ana start 0s
ana say g1 m3
bob say g1 m4
all settle
all heal
all settle
