# The only voter is restored, writes and admits somebody before it meets the member that knows more. That forked its chain.
all network 30ms 0
ana start 0s
ana create g1 lamport
ana backup
ana say g1 m1
cai start 0s
ana invite g1 cai
ana backup
ana say g1 m2
cai say g1 m3
all settle
cai quit
ana restore
ana start 0s
ana say g1 m4
bob start 0s
ana invite g1 bob
bob say g1 m5
all wait 4s
all wait 4s
all settle
