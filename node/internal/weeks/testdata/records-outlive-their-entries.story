# The only voter loses its disk after it has sent records, and before it has sent their entries. A recovery voids them.
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
box start 0s
ana mailbox own settles
ana backup
ana direct cai
ana say ana+cai m9
cai say ana+cai m10
cai direct dee
ana restore
