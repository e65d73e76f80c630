- banner:
  - heading "The counts drifted apart, and met again." [level=1]
  - paragraph: "Replication was cut for 5 s, and no shop had downtime. Visits before the cut: 63. During it: 37 in demo-clustera and 16 in demo-clusterb. After it: 2."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 118 visits in each database
    - listitem: 0 visits lost
  - list:
    - listitem: While the link was cut, the counts reached 100 in demo-clustera and 78 in demo-clusterb. At the end, there were 118 in both.
- contentinfo:
  - strong: Takeaways →
# drawn:
#   link cut
#   demo-clustera: 100
#   demo-clusterb: 78
#   118 in both
#   0:00
#   0:09
