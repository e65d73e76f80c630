# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Cut the link" [level=2]
      - paragraph:
        - timer "Length of the talk": 3:08
        - text: skip this
      - paragraph:
        - strong: The counts drifted apart, and met again.
      - paragraph:
        - text: The link is back, and
        - strong: the databases have merged their counts
        - text: . Each shop counted its own visits, so the sum lost none. Of two SETs on one key,
        - strong: only the later one stays
        - text: .
      - heading "The counts drifted apart, and met again." [level=2]
      - paragraph: "Replication was cut for 5 s, and no shop had downtime. Visits before the cut: 134. During it: 43 in demo-clustera and 19 in demo-clusterb. After it: 1. The shops' own counts add up. Of two SETs on one key, one would be lost."
      - group:
        - button "Back to the takeaways"
        - button "Play it again"
      - paragraph: Press forward (→) for the takeaways.
      - group: Connect kubectl
      - group: Questions that audiences ask
      - group: Lessons, replay and report
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Cut the link. The counts drifted apart, and met again.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: 197 visits in each database
        - listitem: 0 visits lost
      - list:
        - listitem: While the link was cut, the counts reached 177 in demo-clustera and 153 in demo-clusterb. At the end, there were 197 in both.
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
  - paragraph: 1 attendee sees the shop
  - group:
    - text: Auto-refresh phones
    - combobox "Auto-refresh phones":
      - option "off" [selected]
      - option "every second"
      - option "every 2 s"
      - option "every 5 s"
      - option "every 10 s"
      - option "every 30 s"
# drawn:
#   link cut
#   demo-clustera: 177
#   demo-clusterb: 153
#   197 in both
#   0:00
#   0:09
