- banner:
  - heading "The counts drifted apart, and met again." [level=1]
  - paragraph: "Replication was cut for 5 s, and no shop had downtime. Visits before the cut: 134. During it: 43 in demo-clustera and 19 in demo-clusterb. After it: 1. The shops' own counts add up. Of two SETs on one key, one would be lost."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 197 visits in each database
    - listitem: 0 visits lost
  - list:
    - listitem: While the link was cut, the counts reached 177 in demo-clustera and 153 in demo-clusterb. At the end, there were 197 in both.
- contentinfo:
  - strong: Takeaways →
# drawn:
#   link cut
#   demo-clustera: 177
#   demo-clusterb: 153
#   197 in both
#   0:00
#   0:09
