# A restored creator recovers a room of whose control log no member has a record.
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
ana backup
ana say g1 m1
all wait 1s
ana restore
ana start 0s
all wait 4s
ana link
all wait 4s
cai leave g1
ana say g1 m2
