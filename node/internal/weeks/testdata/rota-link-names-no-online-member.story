# A guest finds, through the internet, a member who joined after the link was made.
all internet
ana start 0s
ana create g1 lamport
ana share g1
bob start 0s
bob join g1
ana say g1 m1
all compare
all sleep 30h
bob start 0s
all wait 2m
cai start 0s
cai join g1
all compare
all rest 10m
