export function PresentLesson() {
  return (
    <section aria-labelledby="present-lesson">
      <h2 id="present-lesson">Present a lesson</h2>
      <p>
        Open a lesson from <a href="#/course">the course</a>, and go through its steps with the class. To show a step’s
        run at projector size, press <b>Open in Play</b> and then <b>Tools › Present</b>. That shows the run with its
        fault button and a QR code, but not the lesson’s text. Space plays or pauses, Shift+Period steps to the next
        transition, and Escape exits.
      </p>
    </section>
  )
}
