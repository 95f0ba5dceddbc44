#include "views/pages/lesson/narration_bar.h"

#include "engine/trace/capabilities.h"
#include "engine/trace/logged.h"

#include <QHBoxLayout>
#include <QScrollArea>
#include <QVBoxLayout>

namespace lightcone::pages::lesson {

using common::theme::Space;

namespace {

QToolButton* quietTool(const common::theme::Theme& theme, const QString& icon, const QString& hint,
                       QWidget* parent)
{
    auto* button = new QToolButton(parent);
    button->setProperty("quiet", true);
    button->setFixedSize(22, 22);
    button->setIconSize(QSize(12, 12));
    button->setToolTip(hint);
    button->setAccessibleName(hint);
    const auto paint = [&theme, button, icon] {
        button->setIcon(theme.icon(icon, render::ColorRole::Muted));
    };
    QObject::connect(&theme, &common::theme::Theme::changed, button, paint);
    paint();
    return button;
}

} // namespace

NarrationBar::NarrationBar(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                           common::run::RunView& run, LessonPlayer& player, QWidget* parent)
    : QFrame(parent)
    , m_cursor(cursor)
    , m_run(run)
    , m_player(player)
    , m_text(new QLabel(this))
    , m_position(new QLabel(this))
    , m_return(new QPushButton(tr("Back to the lesson"), this))
    , m_previous(quietTool(theme, QStringLiteral("chevron-left"), tr("Previous step"), this))
    , m_next(quietTool(theme, QStringLiteral("chevron-right"), tr("Next step"), this))
    , m_choices(new AnswerButtons(this))
{
    setProperty("kind", "narration");
    m_text->setWordWrap(true);
    m_text->setMinimumWidth(1);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_position->setProperty("kind", "small");
    m_return->setProperty("link", true);
    m_return->setAutoDefault(true);

    // A long text scrolls, so that the buttons keep their places.
    auto* page = new QWidget(this);
    auto* texts = new QVBoxLayout(page);
    texts->setContentsMargins(Space::tight, 0, 0, 0);
    texts->setSpacing(Space::tight);
    m_choices->stackVertically();
    texts->addWidget(m_text);
    texts->addWidget(m_choices);
    texts->addStretch(1);
    auto* scroll = new QScrollArea(this);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setWidget(page);
    page->setAutoFillBackground(false);
    scroll->viewport()->setAutoFillBackground(false);

    auto* row = new QHBoxLayout;
    row->setSpacing(Space::tight);
    row->addWidget(m_return);
    row->addStretch(1);
    row->addWidget(m_position);
    row->addWidget(m_previous);
    row->addWidget(m_next);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(Space::tight, Space::tight, Space::tight, 2);
    column->setSpacing(0);
    column->addWidget(scroll, 1);
    column->addLayout(row);
    connect(m_return, &QPushButton::clicked, this, &NarrationBar::returnRequested);
    connect(m_previous, &QToolButton::clicked, this,
            [this] { m_player.goTo(m_player.stopIndex() - 1); });
    connect(m_next, &QToolButton::clicked, this,
            [this] { m_player.goTo(m_player.stopIndex() + 1); });
    connect(m_choices, &AnswerButtons::answerChosen, this, [this](int index) {
        const auto question = m_run.snapshot().question;
        if (question && static_cast<std::size_t>(index) < question->choices.size()) {
            m_run.session().answer(question->choices[static_cast<std::size_t>(index)]);
            m_run.pollSoon();
            emit answered();
        }
    });
    connect(&player, &LessonPlayer::changed, this, &NarrationBar::refresh);
    connect(&cursor, &common::theme::Cursor::changed, this, &NarrationBar::refresh);
    connect(&run, &common::run::RunView::changed, this, &NarrationBar::refresh);
    refresh();
}

void NarrationBar::refresh()
{
    // Imported logs also contain narration, but they are not lessons. The findings panel shows that
    // narration instead.
    if (m_player.isNarrating()
        || (m_run.trace() && trace::capabilitiesOf(m_run.trace()->about()).readsLines)) {
        hide();
        return;
    }
    const auto& question = m_run.snapshot().question;
    const bool asks = question && m_cursor.followsEnd();
    const auto* line = m_player.currentLine();
    for (auto* each : {m_previous, m_next}) {
        each->setVisible(!asks && !m_player.hasLeftScript());
    }
    m_position->setVisible(!asks && !m_player.hasLeftScript());
    m_choices->setVisible(asks);
    if (m_player.hasLeftScript()) {
        m_text->setText(tr("You now control the run. Right-click a node or a link to act on it."));
        show();
        return;
    }
    if (asks) {
        showQuestion(*question);
        return;
    }
    if (line == nullptr) {
        hide();
        return;
    }
    const auto text = m_player.translated(line->text);
    if (m_text->text() != text) {
        m_text->setText(text);
    }
    const auto place = m_player.stopIndex();
    const auto count = m_player.outline().stops().size();
    m_position->setText(tr("%1 of %2").arg(place + 1).arg(count));
    m_previous->setEnabled(place > 0);
    m_next->setEnabled(place + 1 < count);
    show();
}

void NarrationBar::showQuestion(const session::Question& question)
{
    m_text->setText(m_player.translated(question.text));
    QStringList choices;
    for (const auto& choice : question.choices) {
        choices << m_player.translated(choice);
    }
    m_choices->show(choices);
    show();
}

} // namespace lightcone::pages::lesson
