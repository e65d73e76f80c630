- banner:
  - heading "The counts drifted apart, and met again." [level=1]
  - paragraph: "Replication was cut for 5 s, and no shop had downtime. Visits before the cut: 69. During it: 46 in demo-clustera and 20 in demo-clusterb. After it: 2."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 137 visits in each database
    - listitem: 0 visits lost
  - list:
    - listitem: While the link was cut, the counts reached 115 in demo-clustera and 89 in demo-clusterb. At the end, there were 137 in both.
- contentinfo:
  - strong: Takeaways →
# drawn:
#   link cut
#   demo-clustera: 115
#   demo-clusterb: 89
#   137 in both
#   0:00
#   0:08
