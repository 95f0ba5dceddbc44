#include "views/window/parts/request_answer.h"

#include "engine/analysis/requests/model.h"
#include "views/common/run/wording.h"
#include "views/common/theme/text.h"

#include <QAccessible>

namespace lightcone::window {

RequestAnswer::RequestAnswer(const common::theme::Theme& theme, common::run::RunView& run,
                             QWidget* parent)
    : QLabel(parent)
    , m_theme(theme)
    , m_run(run)
{
    setObjectName(QStringLiteral("answer"));
    setTextFormat(Qt::PlainText);
    setMinimumWidth(1);
    hide();
    const auto forget = [this] {
        m_asked.clear();
        hide();
    };
    connect(&run, &common::run::RunView::opened, this, forget);
    connect(&run, &common::run::RunView::failed, this, forget);
    connect(&run, &common::run::RunView::branchChanged, this, &RequestAnswer::startOver);
    connect(&run, &common::run::RunView::changed, this, &RequestAnswer::read);
    connect(&theme, &common::theme::Theme::changed, this, &RequestAnswer::read);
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
    *m_seen = {.read = m_after};
}

void RequestAnswer::read()
{
    using render::ColorRole;
    using trace::Kind;
    if (m_asked.isEmpty() || !m_run.trace()) {
        return;
    }
    if (m_seen->read < m_after || (m_seen->reply && !m_run.has(m_seen->reply))) {
        startOver();
    }
    const auto& trace = *m_run.trace();
    const analysis::requests::RequestModel model(trace, EventId(m_run.events()));
    while (!m_seen->reply && m_seen->read.value < m_run.events()) {
        m_seen->read = EventId(m_seen->read.value + 1);
        const auto& event = trace[m_seen->read];
        if (!m_seen->act && model.actAt(m_seen->read).verb == faults::actions::Verb::Request) {
            m_seen->act = m_seen->read;
        } else if (m_seen->act && event.kind == Kind::Request && event.cause == m_seen->act) {
            m_seen->request = m_seen->read;
        } else if (m_seen->request && event.kind == Kind::Reply && event.cause == m_seen->request) {
            m_seen->reply = m_seen->read;
        }
    }
    if (m_seen->reply) {
        const auto ended = model.endedAfter(EventId(m_seen->reply.value - 1));
        const bool done =
            !ended.empty() && ended.front().outcome == analysis::requests::Outcome::Succeeded;
        say(tr("Response: %1").arg(common::run::EventFormatter::messageLabel(trace, m_seen->reply)),
            done ? ColorRole::Good : ColorRole::Bad);
    } else if (m_seen->act) {
        say(m_run.snapshot().running ? tr("Waiting for the response…")
                                     : tr("Play to get the response"),
            ColorRole::Muted);
    } else {
        say({}, ColorRole::Muted);
    }
}

void RequestAnswer::say(const QString& text, render::ColorRole color)
{
    const auto context = QStringLiteral("color: %1;").arg(m_theme.colour(color).name());
    if (styleSheet() != context) {
        setStyleSheet(context);
    }
    if (text == accessibleName()) {
        return;
    }
    setText(fontMetrics().elidedText(text, Qt::ElideRight, parentWidget()->width()));
    setToolTip(plainTip(m_asked + u'\n' + text));
    setAccessibleName(text);
    if (m_seen->reply) {
        QAccessibleEvent alert(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
}

} // namespace lightcone::window
