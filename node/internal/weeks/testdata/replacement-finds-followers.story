# The followers of a continued room find a member who was away and has replaced her computer.
all network 30ms 0
all internet
all found leader
bob meet ana
all sleep 72h
bob lose dee
all sleep 72h
bob meet cai
all sleep 1h
bob meet cai
all sleep 72h
ana meet bob
all sleep 2000h
bob meet ana
all sleep 72h
cai copy foreign
all sleep 72h
cai find
all sleep 1h
dee find
all sleep 1h
ana replace off
all sleep 72h
bob find
all sleep 1h
dee meet ana
all sleep 2000h
ana replace on
all sleep 1h
cai find
all sleep 2000h
