# A returning device decrypts an older rename after a newer one, and still shows the newer name.
all network 30ms 0
ana start 0s
ana create g1 leader
ana approve g1
dee start 0s
ana invite g1 dee
all compare
ana accept
dee name
ana file g1 m2
all wait 3s
all sleep 72h
dee start 0s
ana start 0s
ana crash
all wait 3s
dee vote m1
dee link
all wait 3s
dee name
dee2 leave g1
all compare
dee quit
all wait 3s
all sleep 20m
ana start 0s
ana/phone vote m1
dee2 start 0s
all compare
ana name
all compare
ana vote m1
all compare
dee2 quit
all wait 3s
dee start 0s
all wait 3s
ana name
dee start 0s
ana invite g1 dee
all compare
dee quit
all sleep 3h
dee2 start 0s
ana start 0s
all compare
