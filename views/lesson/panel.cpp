#include "views/lesson/panel.h"

#include "views/lesson/load_chart.h"
#include "views/lesson/styled.h"
#include "views/run/wording.h"
#include "views/theme/text.h"

#include <QAccessible>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QRegularExpression>
#include <QShortcut>
#include <QVBoxLayout>

#include <algorithm>

namespace lightcone::lessons {

using picture::Ink;
using run::Wording;
using session::LineResult;
using theme::Space;

namespace {

constexpr int buttonWidth = 150;
constexpr int narrow = 900; ///< below this width the text is a little smaller

QLabel* label(const char* kind, bool withLinks, QWidget* parent)
{
    auto* made = new QLabel(parent);
    made->setProperty("kind", QString::fromLatin1(kind));
    made->setWordWrap(true);
    made->setTextFormat(Qt::RichText);
    made->setTextInteractionFlags(withLinks ? Qt::TextBrowserInteraction
                                            : Qt::TextSelectableByMouse);
    made->setFocusPolicy(withLinks ? Qt::StrongFocus : Qt::NoFocus);
    return made;
}

QString bullets(const QString& title, const QStringList& lines)
{
    if (lines.isEmpty()) {
        return {};
    }
    QString text = QStringLiteral("<p><b>%1</b>").arg(title.toHtmlEscaped());
    for (const auto& line : lines) {
        text += QStringLiteral("<br>•&nbsp; ") + line.toHtmlEscaped();
    }
    return text + QStringLiteral("</p>");
}

QString link(const QString& target, const QString& text)
{
    return QStringLiteral("<a href=\"%1\">%2</a>").arg(target, text.toHtmlEscaped());
}

} // namespace

Panel::Panel(const theme::Theme& theme, run::RunView& run, Player& player, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
    , m_run(run)
    , m_player(player)
    , m_question(label("lessonQuestion", false, this))
    , m_answers(new QWidget(this))
    , m_given(new QLabel(m_answers))
    , m_right(new QLabel(m_answers))
    , m_text(label("lessonText", false, this))
    , m_choices(new Choices(this))
    , m_more(label("lessonMore", true, this))
    , m_note(label("small", true, this))
    , m_continue(new ContinueButton(theme, this))
    , m_back(new QPushButton(this))
    , m_automatic(new QCheckBox(tr("Go on by itself"), this))
    , m_explore(new QPushButton(tr("Explore freely"), this))
{
    setProperty("kind", "lesson");
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Lesson"));
    build();
    connect(m_continue, &QPushButton::clicked, this, &Panel::goOn);
    connect(m_back, &QPushButton::clicked, &player, [this] {
        if (m_player.phase() == Player::Phase::Over) {
            emit againWanted();
        } else {
            m_player.goBack();
        }
    });
    connect(m_automatic, &QCheckBox::toggled, &player, &Player::setAutomatic);
    connect(m_explore, &QPushButton::clicked, &player, &Player::explore);
    connect(m_choices, &Choices::chosen, this, [this](int index) {
        const auto* line = m_player.line();
        if (line != nullptr && static_cast<std::size_t>(index) < line->choices.size()) {
            m_player.answer(line->choices[static_cast<std::size_t>(index)]);
        }
    });
    for (auto* each : {m_more, m_note}) {
        connect(each, &QLabel::linkActivated, this, &Panel::follow);
    }
    connect(&player, &Player::changed, this, &Panel::refresh);
    connect(&player, &Player::ticked, this, [this] { m_continue->setProgress(m_player.read()); });
    connect(&theme, &theme::Theme::changed, this, &Panel::refresh);
    refresh();
}

void Panel::build()
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(Space::section, Space::wide, Space::wide, Space::wide);
    row->setSpacing(Space::section);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(Space::medium);
    m_answerRow = new QBoxLayout(QBoxLayout::LeftToRight, m_answers);
    m_answerRow->setContentsMargins(0, 0, 0, 0);
    m_answerRow->setSpacing(Space::small);
    for (auto* each : {m_given, m_right}) {
        each->setTextFormat(Qt::PlainText);
        m_answerRow->addWidget(each);
    }
    m_answers->setMinimumWidth(1);
    texts->addWidget(m_question);
    texts->addWidget(m_answers);
    texts->addWidget(m_text);
    texts->addWidget(m_choices);
    texts->addWidget(m_more);
    texts->addWidget(m_note);
    texts->addStretch(1);
    row->addLayout(texts, 1);
    row->addWidget(new LoadChart(m_theme, m_run, m_player, this), 0, Qt::AlignVCenter);
    auto* buttons = new QGridLayout;
    buttons->setHorizontalSpacing(Space::medium);
    buttons->setVerticalSpacing(Space::small);
    for (auto* each : {static_cast<QPushButton*>(m_continue), m_back, m_explore}) {
        each->setProperty("quiet", each != m_continue);
        each->setAutoDefault(true); // Enter presses it
        each->installEventFilter(this);
    }
    m_continue->setMinimumWidth(buttonWidth);
    buttons->addWidget(m_back, 0, 0, Qt::AlignRight);
    buttons->addWidget(m_continue, 0, 1);
    buttons->addWidget(m_automatic, 1, 0, Qt::AlignRight);
    buttons->addWidget(m_explore, 1, 1);
    buttons->setRowStretch(2, 1);
    row->addLayout(buttons);
    // The numbers choose an answer wherever the focus is, except in text fields.
    for (int number = 1; number <= 9; ++number) {
        auto* key = new QShortcut(QKeySequence(Qt::Key_0 + number), this);
        connect(key, &QShortcut::activated, m_choices,
                [this, number] { m_choices->choose(number); });
        m_numbers.push_back(key);
        auto* letter = new QShortcut(QKeySequence(Qt::Key_A + number - 1), this);
        connect(letter, &QShortcut::activated, m_choices,
                [this, number] { m_choices->chooseLetter(number - 1); });
        m_numbers.push_back(letter);
    }
    m_automatic->setToolTip(tr("Each text stays for as long as it takes to read it."));
    m_explore->setToolTip(tr("Play, step and change the speed yourself. You can come back."));
}

void Panel::setLesson(const LessonCard& lesson)
{
    m_lesson = lesson;
    refresh();
}

void Panel::goOn()
{
    if (m_player.phase() != Player::Phase::Over) {
        m_player.goOn();
    } else if (m_lesson.nextPath.isEmpty()) {
        m_player.explore();
    } else {
        emit nextWanted();
    }
}

void Panel::takeFocus()
{
    if (m_player.phase() == Player::Phase::Asking) {
        setFocus(Qt::OtherFocusReason); // Space must not choose an answer by accident
    } else {
        m_continue->setFocus(Qt::OtherFocusReason);
    }
}

void Panel::refresh()
{
    if (!m_player.isNarrating()) {
        return;
    }
    // Hiding or disabling the widget with the focus would move it anywhere: from Continue to Back,
    // and Space would then go back. This also happens while another window is active.
    const auto* focus = window()->focusWidget();
    const bool mine = focus == this || isAncestorOf(focus);
    if (mine && (focus == m_continue || m_player.asksNow() != m_choices->isVisible())) {
        setFocus(Qt::OtherFocusReason);
    }
    const auto* line = m_player.line();
    if (m_player.phase() == Player::Phase::Over) {
        showEnd();
    } else if (line != nullptr && m_player.stop()->kind == Stop::Kind::Verdict) {
        showVerdict(*line);
    } else {
        showText();
    }
    showNote();
    refreshButtons();
    if (mine && window()->focusWidget() == this) {
        takeFocus();
    }
}

void Panel::refreshButtons()
{
    const auto statement = m_player.phase();
    const bool over = statement == Player::Phase::Over;
    m_continue->setEnabled(statement != Player::Phase::Asking);
    for (auto* key : m_numbers) {
        key->setEnabled(statement == Player::Phase::Asking);
    }
    m_continue->setText(!over                             ? tr("Continue  ⏎")
                            : m_lesson.nextPath.isEmpty() ? tr("Explore freely")
                                                          : tr("Next lesson  ⏎"));
    m_continue->setToolTip(over ? plainTip(m_lesson.nextTitle)
                                : tr("Space or Enter. While the picture moves, it jumps to the "
                                     "next text."));
    m_back->setText(over ? tr("Start again") : tr("Back  ←"));
    m_back->setEnabled(over || m_player.place() > 0 || statement == Player::Phase::Moving);
    m_automatic->setChecked(m_player.isAutomatic());
    m_automatic->setVisible(!over);
    m_explore->setVisible(!over || !m_lesson.nextPath.isEmpty());
    m_continue->setProgress(m_player.read());
}

void Panel::setTone(const QString& tone)
{
    setStyled(*this, "tone", tone);
}

/// Shows the large text and tells it to screen readers.
void Panel::say(const QString& text)
{
    const auto shown = emphasised(text);
    if (m_text->text() != shown) {
        m_text->setText(shown);
    }
    const auto* line = m_player.line();
    const bool asks = m_player.asksNow();
    auto said = text;
    if (asks && line != nullptr) {
        said += QLatin1Char(' ') + tr("Choose an answer with its key, or with Tab and Enter.");
    }
    if (said == m_said || m_player.phase() == Player::Phase::Moving) {
        return;
    }
    m_said = said;
    m_continue->setAccessibleDescription(said);
    setAccessibleDescription(said);
    QAccessibleEvent alert(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&alert);
}

/// Two answers stand beside each other if they fit, otherwise below.
void Panel::placeAnswers()
{
    int needed = m_answerRow->spacing();
    for (auto* each : {m_given, m_right}) {
        each->setWordWrap(false);
        needed += each->isHidden() ? 0 : each->sizeHint().width();
    }
    const bool fit = needed <= m_text->width();
    for (auto* each : {m_given, m_right}) {
        each->setWordWrap(!fit);
    }
    m_answerRow->setDirection(fit ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_answerRow->setAlignment(fit ? Qt::AlignLeft : Qt::Alignment());
}

void Panel::showText()
{
    const auto* line = m_player.line();
    const bool asks = m_player.asksNow();
    const bool moves = m_player.phase() == Player::Phase::Moving;
    setTone(asks ? QStringLiteral("asks") : QString());
    setStyled(*m_text, "past", moves);
    QStringList choices;
    if (asks) {
        for (const auto& choice : line->choices) {
            choices << m_player.translated(choice);
        }
    }
    m_choices->show(choices);
    m_choices->setVisible(asks);
    m_question->hide();
    const auto given =
        line != nullptr && !asks ? m_player.given(m_player.stop()->line) : std::nullopt;
    m_answers->setVisible(given.has_value());
    m_right->hide();
    if (given) {
        setStyled(*m_given, "kind", QStringLiteral("lessonAnswer"));
        m_given->setText(tr("You said: %1").arg(m_player.translated(*given)));
        placeAnswers();
    }
    m_more->hide();
    say(line != nullptr ? m_player.translated(line->text) : m_lesson.title);
}

void Panel::showVerdict(const LineResult& line)
{
    const auto given = m_player.given(m_player.stop()->line);
    const bool right = given == line.answer;
    setTone(right ? QStringLiteral("good") : QStringLiteral("bad"));
    setStyled(*m_text, "past", m_player.phase() == Player::Phase::Moving);
    m_choices->hide();
    m_question->setText(m_player.translated(line.text).toHtmlEscaped());
    m_question->show();
    const auto said = given ? m_player.translated(*given) : QString();
    const auto answer = line.answer ? m_player.translated(*line.answer) : QString();
    setStyled(*m_given, "kind",
              right ? QStringLiteral("lessonRight") : QStringLiteral("lessonWrong"));
    m_given->setText(right ? tr("✓  Right: %1").arg(said) : tr("You said: %1").arg(said));
    setStyled(*m_right, "kind", QStringLiteral("lessonRight"));
    m_right->setText(QStringLiteral("✓  ") + answer);
    m_right->setVisible(!right && !answer.isEmpty());
    m_answers->show();
    placeAnswers();
    const auto happened = Wording::sentence(*m_run.trace(), m_player.stop()->at);
    m_more->setText(link(QStringLiteral("event"), tr("Show what decided it: %1").arg(happened)));
    m_more->show();
    const auto why = m_player.translated(line.because);
    say(!why.isEmpty() ? why
            : right    ? tr("That is what happened.")
                       : tr("This time it went differently."));
}

void Panel::showEnd()
{
    const auto score = m_player.score();
    const auto* broken = m_player.misfit();
    setTone(QStringLiteral("good"));
    setStyled(*m_text, "past", false);
    m_choices->hide();
    m_question->hide();
    m_answers->hide();
    QString more;
    if (m_player.story().hasMore()) {
        setTone(QStringLiteral("bad"));
        say(tr("The story ends here: it no longer fits this run."));
        if (broken != nullptr) {
            more = tr("The story expected: %1")
                       .arg(QString::fromStdString(broken->text).toHtmlEscaped());
        }
    } else {
        say(score.decided == 0 ? tr("That was the lesson.")
                : score.right == score.decided
                ? tr("Every answer was right.")
                : tr("Right answers: %1 of %2. The others are worth another look.")
                      .arg(score.right)
                      .arg(score.decided));
        for (const auto wrong : score.wrong) {
            more += QStringLiteral("<br>")
                + link(QStringLiteral("again:%1").arg(wrong),
                       tr("Try again: %1").arg(m_player.translated(m_player.lines()[wrong].text)));
        }
        more = more.isEmpty() ? more : QStringLiteral("<p>") + more.mid(4) + QStringLiteral("</p>");
        more += bullets(tr("Now you know"), m_lesson.learned);
        more += bullets(tr("Try it yourself"), m_lesson.toTry);
    }
    m_more->setText(more);
    m_more->setVisible(!more.isEmpty());
}

void Panel::showNote()
{
    const bool ends = m_player.phase() == Player::Phase::Over && m_player.story().hasMore();
    const auto undo = link(QStringLiteral("undo"), tr("Undo it"));
    m_note->setVisible(m_player.isChanged());
    if (!m_player.isChanged()) {
        return;
    }
    const bool broken = m_player.misfit() != nullptr || ends;
    m_note->setText((broken ? tr("You have changed this run, and the story no longer fits.")
                            : tr("You have changed this run. The story goes on from here, but it "
                                 "was written without your change."))
                    + QLatin1Char(' ') + undo);
}

void Panel::follow(const QString& link)
{
    if (link == QStringLiteral("event") && m_player.stop() != nullptr) {
        emit eventWanted(m_player.stop()->at);
    } else if (link == QStringLiteral("undo")) {
        emit undoWanted();
    } else if (link.startsWith(QStringLiteral("again:"))) {
        m_player.askAgain(link.mid(6).toULongLong());
        takeFocus();
    }
}

/// The names of the nodes that light up have the same colour in the text.
QString Panel::emphasised(const QString& text) const
{
    auto shown = text.toHtmlEscaped();
    if (!m_run.trace()) {
        return shown;
    }
    const auto colour = m_theme.colour(Ink::Cursor).name();
    for (const auto node : m_player.focus().nodes) {
        const auto name = q(m_run.trace()->about().nameOf(node)).toHtmlEscaped();
        const QRegularExpression word(
            QStringLiteral("\\b%1\\b(?![^<]*>)").arg(QRegularExpression::escape(name)));
        shown.replace(word, QStringLiteral("<b style=\"color:%1\">%2</b>").arg(colour, name));
    }
    return shown;
}

/// Buttons would use the arrow keys to move the focus.
bool Panel::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::KeyPress) {
        auto* key = static_cast<QKeyEvent*>(event);
        if (key->key() == Qt::Key_Left || key->key() == Qt::Key_Right) {
            keyPressEvent(key);
            return true;
        }
    }
    return QFrame::eventFilter(watched, event);
}

void Panel::keyPressEvent(QKeyEvent* event)
{
    const auto key = event->key();
    if (key == Qt::Key_Space || key == Qt::Key_Return || key == Qt::Key_Enter
        || key == Qt::Key_Right) {
        goOn();
    } else if (key == Qt::Key_Left) {
        m_player.goBack();
    } else {
        QFrame::keyPressEvent(event);
    }
}

void Panel::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    setStyled(*m_text, "narrow", width() < narrow);
    placeAnswers();
}

} // namespace lightcone::lessons
