#include "views/window/parts/request_answer.h"

#include "views/run/wording.h"
#include "views/theme/text.h"

#include <QAccessible>

namespace lightcone::window {
namespace {

constexpr int answerWidth = 200;

} // namespace

RequestAnswer::RequestAnswer(const theme::Theme& theme, run::RunView& run, QWidget* parent)
    : QLabel(parent)
    , m_theme(theme)
    , m_run(run)
{
    setObjectName(QStringLiteral("answer"));
    setTextFormat(Qt::PlainText);
    setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    setFixedWidth(answerWidth);
    hide();
    const auto forget = [this] {
        m_asked.clear();
        hide();
    };
    connect(&run, &run::RunView::opened, this, forget);
    connect(&run, &run::RunView::failed, this, forget);
    connect(&run, &run::RunView::branchChanged, this, &RequestAnswer::startOver);
    connect(&run, &run::RunView::changed, this, &RequestAnswer::read);
    connect(&theme, &theme::Theme::changed, this, &RequestAnswer::read);
}

void RequestAnswer::expect(const QString& request, EventId after)
{
    m_asked = request;
    m_after = after;
    startOver();
    show();
}

void RequestAnswer::startOver()
{
    m_read = m_after;
    m_act = m_request = m_reply = {};
}

void RequestAnswer::read()
{
    using picture::Ink;
    using trace::Kind;
    if (m_asked.isEmpty() || !m_run.trace()) {
        return;
    }
    if (m_reply && !m_run.has(m_reply)) {
        startOver();
    }
    const auto& trace = *m_run.trace();
    while (!m_reply && m_read.value < m_run.events()) {
        m_read = EventId(m_read.value + 1);
        const auto& event = trace[m_read];
        if (!m_act && event.kind == Kind::Act && run::textOf(event).starts_with("request")) {
            m_act = m_read;
        } else if (m_act && event.kind == Kind::Request && event.cause == m_act) {
            m_request = m_read;
        } else if (m_request && event.kind == Kind::Reply && event.cause == m_request) {
            m_reply = m_read;
        }
    }
    if (m_reply) {
        const bool done = trace[m_reply].detail == static_cast<std::uint8_t>(node::Answer::Done);
        say(tr("Answer: %1").arg(run::Wording::words(trace, m_reply)), done ? Ink::Good : Ink::Bad);
    } else if (m_act) {
        say(m_run.snapshot().running ? tr("Waiting for the answer…") : tr("Play to get the answer"),
            Ink::Muted);
    } else {
        say({}, Ink::Muted);
    }
}

void RequestAnswer::say(const QString& text, picture::Ink ink)
{
    const auto sheet = QStringLiteral("color: %1;").arg(m_theme.colour(ink).name());
    if (styleSheet() != sheet) {
        setStyleSheet(sheet);
    }
    if (text == accessibleName()) {
        return;
    }
    setText(fontMetrics().elidedText(text, Qt::ElideRight, answerWidth));
    setToolTip(plainTip(m_asked + u'\n' + text));
    setAccessibleName(text);
    if (m_reply) {
        QAccessibleEvent alert(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
}

} // namespace lightcone::window
