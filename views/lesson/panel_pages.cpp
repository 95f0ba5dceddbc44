// What the column says in each phase of a lesson.

#include "engine/picture/drawing/label.h"
#include "engine/picture/drawing/staging.h"
#include "engine/scenario/line_kind.h"
#include "views/lesson/comparison.h"
#include "views/lesson/panel.h"
#include "views/run/wording.h"
#include "views/theme/text.h"

#include <algorithm>

namespace lightcone::lessons {

using run::Wording;
using session::LineResult;

namespace {

QString paragraph(const QString& html)
{
    return html.isEmpty() ? html : QStringLiteral("<p>%1</p>").arg(html);
}

QString bullets(const QString& title, const QStringList& lines)
{
    QString rows;
    for (const auto& line : lines) {
        rows += QStringLiteral("<tr><td>•&nbsp;</td><td>%1</td></tr>").arg(line.toHtmlEscaped());
    }
    return rows.isEmpty()
        ? rows
        : QStringLiteral("<p style=\"margin-bottom:2px\"><b>%1</b></p><table>%2</table>")
              .arg(title.toHtmlEscaped(), rows);
}

QString link(const QString& target, const QString& text)
{
    return QStringLiteral("<p><a href=\"%1\" style=\"text-decoration:none\">%2</a></p>")
        .arg(target, text.toHtmlEscaped());
}

/// The first line that did not come true; nullptr if all did.
const LineResult* failedLine(const Story::Lines& lines)
{
    const auto found = std::ranges::find_if(lines, [](const LineResult& line) {
        return line.kind == LineResult::Kind::Expect && line.state == LineResult::State::Failed;
    });
    return found == lines.end() ? nullptr : &*found;
}

course::TrialWording trialWording(const Player& player, const run::RunView& run)
{
    picture::Words words;
    Wording::translate(words, run.trace() ? run.trace()->about().card.id : std::string());
    return {player.offers(), player.trial(), player.words().translate, words.staged(run.staging())};
}

} // namespace

QString Panel::earlierText() const
{
    if (m_player.stop() == nullptr || m_player.place() == 0) {
        return {};
    }
    const auto& before = m_player.story().stops()[m_player.place() - 1];
    const auto& line = m_player.lines()[before.line];
    return m_player.translated(before.kind == Stop::Kind::Verdict ? line.because : line.text);
}

/// The name that the picture shows.
QString Panel::nameOf(NodeId node) const
{
    const auto& staging = m_run.staging();
    return q(staging && staging->nodeNames.contains(node) ? staging->nodeNames.at(node)
                                                          : m_run.trace()->about().nameOf(node));
}

/// For the lesson's author.
QString Panel::warnings() const
{
    constexpr std::size_t most = 3;
    QString all;
    for (std::size_t i = 0; i < std::min(m_typos.size(), most); ++i) {
        all += QStringLiteral("<p style=\"color:%1\"><small>%2</small></p>")
                   .arg(m_theme.colour(picture::Ink::Bad).name(),
                        tr("Line %1 of this lesson: %2")
                            .arg(m_typos[i].line)
                            .arg(q(m_typos[i].text))
                            .toHtmlEscaped());
    }
    return all;
}

QString Panel::refusalLink() const
{
    if (!m_run.has(m_player.refusal()) || m_player.asksNow()) {
        return {};
    }
    const auto& trace = *m_run.trace();
    const auto& staging = m_run.staging();
    if (staging
        && !(staging->shows("reasons") && staging->showsMessage(trace, m_player.refusal()))) {
        return {};
    }
    const auto who = nameOf(trace[m_player.refusal()].node);
    const auto reason = picture::reasonOf(trace, m_player.refusal());
    if (!m_player.peeked() || !reason) {
        return link(QStringLiteral("refusal"), tr("Show %1's refusal").arg(who));
    }
    const auto why =
        tr("%1 refused: %2").arg(who, q(trialWording(m_player, m_run).words.said(reason->text)));
    return QStringLiteral("<p style=\"color:%1\">%2</p>")
               .arg(m_theme.colour(picture::Ink::Bad).name(), why.toHtmlEscaped())
        + link(QStringLiteral("now"), tr("Show the moment of this text again"));
}

QString Panel::paperOf(const QString& text) const
{
    const auto section = QStringLiteral("§");
    if (!text.contains(section) || !m_run.trace() || m_run.trace()->about().card.sources.empty()) {
        return {};
    }
    return QStringLiteral("<p style=\"color:%1\"><small>%2 %3</small></p>")
        .arg(m_theme.colour(picture::Ink::Muted).name(), section,
             q(m_run.trace()->about().card.sources.front()).toHtmlEscaped());
}

Panel::Page Panel::textPage() const
{
    const auto* line = m_player.line();
    if (line == nullptr) {
        return {.text = m_lesson.title, .past = true};
    }
    Page page{.earlier = earlierText(),
              .text = m_player.translated(line->text),
              .past = m_player.phase() == Player::Phase::Moving,
              .more = refusalLink()};
    if (m_player.asksNow()) {
        for (const auto& choice : line->choices) {
            page.choices << m_player.translated(choice);
        }
    } else if (const auto given = m_player.given(m_player.stop()->line)) {
        page.more = paragraph(tr("You said: %1").arg(m_player.translated(*given)).toHtmlEscaped())
            + page.more;
    }
    return page;
}

Panel::Page Panel::verdictPage(const LineResult& line) const
{
    const auto given = m_player.given(m_player.stop()->line);
    const bool right = given == line.answer;
    const auto said = given ? m_player.translated(*given) : QString();
    const auto why = m_player.translated(line.because);
    Page page{.earlier = m_player.translated(line.text),
              .given = !given ? QString()
                  : right     ? tr("✓  Right: %1").arg(said)
                              : tr("You said: %1").arg(said),
              .givenKind = right ? "lessonRight" : "lessonWrong",
              .text = !why.isEmpty() ? why
                  : right            ? tr("That is what happened.")
                                     : tr("This time it went differently."),
              .past = m_player.phase() == Player::Phase::Moving,
              .more = refusalLink()};
    if (!right && line.answer) {
        page.right = QStringLiteral("✓  ") + m_player.translated(*line.answer);
    }
    // The link leads to the timeline, in words that a lesson with a stage may not have used yet.
    if (!page.past && !m_player.peeked() && !m_run.staging()) {
        page.more += link(QStringLiteral("event"),
                          tr("Show what decided it: %1")
                              .arg(Wording::sentence(*m_run.trace(), m_player.stop()->at, true)));
    }
    return page;
}

Panel::Page Panel::endPage() const
{
    const auto again = link(QStringLiteral("start"), tr("Start again"));
    if (m_player.story().hasMore()) {
        const auto* broken = failedLine(m_player.lines());
        return {.text = tr("The story ends here: it no longer fits this run."),
                .more = paragraph(
                            broken == nullptr
                                ? QString()
                                : tr("The story expected: %1").arg(q(broken->text).toHtmlEscaped()))
                    + again};
    }
    const auto score = m_player.score();
    Page page{.text = score.decided == 0 ? tr("That was the lesson.")
                  : score.right == score.decided
                  ? tr("Every answer was right.")
                  : tr("Right answers: %1 of %2.").arg(score.right).arg(score.decided)};
    for (const auto wrong : score.wrong) {
        page.more +=
            link(QStringLiteral("again:%1").arg(wrong),
                 tr("Try again: %1").arg(m_player.translated(m_player.lines()[wrong].text)));
    }
    page.more += bullets(tr("Now you know"), m_lesson.learned);
    QStringList byHand;
    for (const auto& each : m_player.offers().tries) {
        if (each.lines.empty()) {
            byHand << m_player.translated(each.text);
        }
    }
    page.more += bullets(tr("Try it yourself"), byHand);
    if (m_lesson.hasTwin) {
        page.more.prepend(link(QStringLiteral("twin"), tr("Show it beside its simulated twin")));
    }
    page.more += paragraph(m_run.isRecorded() ? QString() : howToAct()) + again;
    return page;
}

/// Only the picture of the nodes has menus and links.
QString Panel::howToAct() const
{
    if (m_run.staging() && !m_run.staging()->nodesPicture) {
        return tr("To act on a node or a link yourself, click “Show everything”.").toHtmlEscaped();
    }
    if (m_player.trial().task
        && m_player.phase() == Player::Phase::Trying) { // it may forbid a crash
        return tr("Right-click a node or a link to see what you can do to it.").toHtmlEscaped();
    }
    if (m_run.staging() && !m_run.staging()->shows("links")) {
        return tr("Right-click a node to crash it or to send it a request.").toHtmlEscaped();
    }
    return tr("Right-click a node to crash it or to send it a request. Click a link to cut it. The "
              "run then goes on and shows what follows.")
        .toHtmlEscaped();
}

std::vector<std::string> Panel::requestsOf(const scenario::Task& task)
{
    std::vector<std::string> lines;
    for (const auto& line : task.solution) {
        const bool sends =
            scenario::isLineOf<scenario::Request>(line) || scenario::isLineOf<scenario::Load>(line);
        if (sends && task.buttons.empty() && std::ranges::find(lines, line) == lines.end()) {
            lines.push_back(line);
        }
    }
    return lines;
}

QString Panel::hintOf(const scenario::Task& task) const
{
    auto hint = task.hint.empty()
        ? QString()
        : paragraph(QStringLiteral("<b>%1</b> %2")
                        .arg(tr("Hint:"), m_player.translated(task.hint).toHtmlEscaped()));
    for (int i = 0; const auto& line : requestsOf(task)) {
        const auto words = q(line).section(QLatin1Char(' '), 1);
        hint += link(
            QStringLiteral("send:%1").arg(i++),
            (scenario::isLineOf<scenario::Load>(line) ? tr("Set the traffic: %1") : tr("Send “%1”"))
                .arg(words));
    }
    return hint;
}

Panel::Page Panel::taskPage(const scenario::Task& task) const
{
    const auto wording = trialWording(m_player, m_run);
    Page page{.earlier = tr("Task"), .text = m_player.translated(task.text)};
    if (m_player.trial().mode == course::Trial::Mode::Solution) {
        page.earlier = page.text;
        page.text =
            m_player.isOnItsWay() ? tr("Watch one way to do it.") : tr("That is one way to do it.");
        QStringList steps;
        for (const auto& step : wording.solution()) {
            steps << q(step);
        }
        page.more = bullets(tr("The steps"), steps)
            + link(QStringLiteral("task"), tr("Now do it yourself"));
        return page;
    }
    const auto& trial = m_player.trial();
    if (trial.status.state == course::TaskStatus::State::Solved) {
        page.given = tr("✓  Solved");
        page.givenKind = "lessonRight";
        page.more = paragraph(tr("Play on, or go back to the lesson."));
        return page;
    }
    const bool isLost = !trial.counts || trial.status.state == course::TaskStatus::State::Failed;
    page.given = q(wording.standing());
    page.givenKind = isLost ? "lessonWrong" : "lessonAnswer";
    for (const auto& button : isLost ? std::vector<scenario::TaskButton>() : task.buttons) {
        page.requests << m_player.translated(button.label);
    }
    const auto again = link(QStringLiteral("task"), tr("Begin the task again"));
    page.more =
        isLost ? again : comparisonOf(wording.comparison(), m_theme) + paragraph(howToAct());
    if (m_player.trial().showsHint) {
        page.more.prepend(hintOf(task));
    } else if (!hintOf(task).isEmpty()) {
        page.more += link(QStringLiteral("hint"), tr("Show a hint"));
    }
    if (!task.solution.empty()) {
        page.more += link(QStringLiteral("solution"), tr("Show a solution"));
    }
    page.more += isLost ? QString() : again;
    return page;
}

Panel::Page Panel::trialPage() const
{
    const auto& offers = m_player.offers();
    if (const auto task = m_player.trial().task) {
        return taskPage(offers.tasks[*task]);
    }
    if (m_player.trial().mode == course::Trial::Mode::Try) {
        const auto& tried = offers.tries[m_player.trial().tried];
        if (m_player.isOnItsWay()) {
            return {.text = m_player.translated(tried.text)};
        }
        return {.earlier = m_player.translated(tried.text),
                .text = m_player.hasTryFailed() ? tr("This time it went differently.")
                    : tried.then.empty()        ? tr("That is what happened.")
                                                : m_player.translated(tried.then),
                .more = paragraph(tr("Try another one, play on, or go back to the lesson."))};
    }
    if (const auto compared = trialWording(m_player, m_run).comparison()) {
        return {.text = q(compared->title),
                .more = comparisonOf(compared, m_theme)
                    + paragraph(tr("Change something else, or go back to the lesson."))};
    }
    const bool rests = !m_playing && m_run.snapshot().finished;
    return {.text = rests   ? tr("Nothing more happens by itself. Do something, or go back.")
                : m_playing ? tr("The run is yours. It goes on without the story.")
                            : tr("The run is yours. It waits until you act or play on."),
            .more = paragraph(howToAct())
                + paragraph(tr("Back returns to the lesson as it was.").toHtmlEscaped())};
}

} // namespace lightcone::lessons
