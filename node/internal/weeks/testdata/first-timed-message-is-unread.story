# A timed first message of a direct conversation is unread, and gets no read receipt.
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
ana cut
ana direct bob
ana timer ana+bob 1h
ana say ana+bob m1
