- banner:
  - heading "The counts drifted apart, and met again." [level=1]
  - paragraph: "Replication was cut for 5 s, and no shop had downtime. Visits before the cut: 59. During it: 46 in demo-clustera and 20 in demo-clusterb."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 125 visits in each database
    - listitem: 0 visits lost
  - list:
    - listitem: While the link was cut, the counts reached 105 in demo-clustera and 79 in demo-clusterb. At the end, there were 125 in both.
- contentinfo:
  - strong: Takeaways →
# drawn:
#   link cut
#   demo-clustera: 105
#   demo-clusterb: 79
#   125 in both
#   0:00
#   0:08
