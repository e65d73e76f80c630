-- A visitor who comes for the first time: no cookie, one page.
wrk.headers["Accept-Encoding"] = "gzip, deflate"
done = require("summary")
