# Two people replace their computers while nobody else is on. The new computers share no secret that the old ones lack.
all network 30ms 0
all internet
all found lamport
ana replace on
all sleep 72h
bob replace on
all sleep 72h
ana meet bob
