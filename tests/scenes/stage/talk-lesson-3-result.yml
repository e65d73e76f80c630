- banner:
  - heading "The counts drifted apart, and met again." [level=1]
  - paragraph: "Replication was cut for 5 s, and no shop had downtime. Visits before the cut: 107. During it: 43 in demo-clustera and 19 in demo-clusterb. After it: 1."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 170 visits in each database
    - listitem: 0 visits lost
  - list:
    - listitem: While the link was cut, the counts reached 150 in demo-clustera and 126 in demo-clusterb. At the end, there were 170 in both.
- contentinfo:
  - strong: Takeaways →
# drawn:
#   link cut
#   demo-clustera: 150
#   demo-clusterb: 126
#   170 in both
#   0:00
#   0:09
