// The emergency stop, told to every attendee in an open page. In the words of the server's StopFollower, which tells who comes later.

/** stop: of the feed; null when it was lifted. */
export function showStop(stop) {
  const words = "The presenter stopped the demo";
  document.getElementById("notice").textContent = !stop ? "" : stop.reason ? `${words}: ${stop.reason}` : `${words}.`;
}
