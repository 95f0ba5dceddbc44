#include "views/window/parts/edit_notices.h"

#include "views/common/run/editing/past_fault_editor.h"
#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"

#include <QStringList>

#include <algorithm>
#include <chrono>
#include <span>
#include <utility>

namespace lightcone::window {

EditNotices::EditNotices(common::run::RunView& run, NoticeBar& notice, QWidget& window)
    : QObject(&window)
    , m_run(run)
    , m_notice(notice)
    , m_escape(new QShortcut(QKeySequence(Qt::Key_Escape), &window))
    , m_reported(run.snapshot().lastEdit)
{
    using common::run::PastFaultEditor;
    m_slowTimer.setSingleShot(true);
    m_slowTimer.setInterval(std::chrono::milliseconds(250));
    auto* edits = &run.pastFaults();
    connect(&m_slowTimer, &QTimer::timeout, this, &EditNotices::showProgress);
    connect(m_escape, &QShortcut::activated, edits, &PastFaultEditor::cancel);
    connect(&notice, &NoticeBar::cancelRequested, edits, &PastFaultEditor::cancel);
    connect(edits, &PastFaultEditor::changed, this, &EditNotices::followPastFaults);
    connect(&run, &common::run::RunView::changed, this, &EditNotices::reportEdit);
    connect(&run, &common::run::RunView::branchChanged, this, [this] {
        if (!m_report.isEmpty()) {
            m_notice.hideMessage(std::exchange(m_report, {}));
        }
    });
    followPastFaults();
}

void EditNotices::followPastFaults()
{
    const auto& edits = m_run.pastFaults();
    m_escape->setEnabled(edits.canCancel());
    const bool wasBusy = std::exchange(m_isBusy, edits.isBusy());
    if (!m_isBusy) {
        m_slowTimer.stop();
        m_notice.hideProgress();
    } else if (!wasBusy) {
        m_slowTimer.start();
    } else if (!m_slowTimer.isActive()) {
        showProgress();
    }
}

void EditNotices::showProgress()
{
    const auto& edits = m_run.pastFaults();
    m_notice.showProgress(tr("Simulating the run with “%1”: %2 %. Esc cancels.")
                              .arg(edits.name(), QString::number(edits.percent())));
}

void EditNotices::reportEdit()
{
    constexpr std::size_t maxListed = 4;
    const auto edit = m_run.snapshot().lastEdit;
    if (std::exchange(m_reported, edit) == edit || !edit) {
        return;
    }
    QStringList lines;
    if (edit->forkedForNotes) {
        lines << tr("The edited run is a new branch, so that your later notes keep their events.");
    }
    const auto& skipped = edit->skipped;
    if (!skipped.empty()) {
        lines << tr("%n later lines no longer apply, and are now comments in the scenario:",
                    nullptr, static_cast<int>(skipped.size()));
    }
    const auto& protocol = m_run.trace()->about().card.id;
    for (const auto& each : std::span(skipped).first(std::min(skipped.size(), maxListed))) {
        lines << tr("%1 at %2: %3")
                     .arg(q(each.line), common::run::EventFormatter::instantText(each.at),
                          common::run::errorMessage(fail(each.why), protocol));
    }
    if (skipped.size() > maxListed) {
        lines << tr("and %1 more")
                     .arg(common::run::EventFormatter::countText(skipped.size() - maxListed));
    }
    m_report = lines.join(u'\n');
    m_notice.showInfo(m_report);
}

} // namespace lightcone::window
