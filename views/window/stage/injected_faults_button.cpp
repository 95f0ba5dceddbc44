#include "views/window/stage/injected_faults_button.h"

#include "engine/session/live_watch.h"
#include "views/common/run/error_text.h"
#include "views/common/theme/text.h"
#include "views/dialogs/general/progress_task.h"

#include <QMenu>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>

namespace lightcone::window {

namespace {

bool mayEndFaults(const session::Snapshot& snapshot)
{
    return std::ranges::any_of(snapshot.nodes,
                               [](const auto& each) { return each.whyNoFaults.empty(); });
}

QString textOfInjected(const session::InjectedFault& fault)
{
    return fault.by.empty()
        ? q(fault.line)
        : InjectedFaultsButton::tr("%1 (by %2)").arg(q(fault.line), q(fault.by));
}

} // namespace

InjectedFaultsButton::InjectedFaultsButton(common::run::RunView& run, QWidget* parent)
    : QToolButton(parent)
    , m_run(run)
{
    setObjectName(QStringLiteral("injected"));
    setProperty("link", true);
    setProperty("small", true);
    setFocusPolicy(Qt::TabFocus);
    setPopupMode(InstantPopup);
    setMenu(new QMenu(this));
    connect(menu(), &QMenu::aboutToShow, this, &InjectedFaultsButton::fillMenu);
    connect(&run, &common::run::RunView::changed, this, &InjectedFaultsButton::refresh);
    refresh();
}

void InjectedFaultsButton::refresh()
{
    const auto count = m_run.snapshot().injected.size();
    setText(tr("Active injected faults: %1").arg(count));
    setHidden(count == 0);
}

void InjectedFaultsButton::fillMenu()
{
    const auto& snapshot = m_run.snapshot();
    const auto offer = [&](const QString& text, const std::vector<session::InjectedFault>& faults) {
        menu()
            ->addAction(escapeMnemonics(text), this,
                        [this, faults] { endFaults(m_run, faults, *window()); })
            ->setEnabled(mayEndFaults(snapshot));
    };
    menu()->clear();
    for (const auto& fault : snapshot.injected) {
        offer(tr("End %1").arg(textOfInjected(fault)), {fault});
    }
    menu()->addSeparator();
    offer(mayEndFaults(snapshot) ? tr("End all") : tr("Only an operator can end them"),
          snapshot.injected);
}

bool InjectedFaultsButton::endFaults(common::run::RunView& run,
                                     const std::vector<session::InjectedFault>& faults,
                                     QWidget& window)
{
    auto* watch = run.isOpen() ? run.session().liveWatch() : nullptr;
    if (watch == nullptr) {
        return true;
    }
    std::vector<std::string> lines;
    std::ranges::transform(faults, std::back_inserter(lines), &session::InjectedFault::line);
    Result<void> done;
    dialogs::general::ProgressTask(&window, tr("Ending the faults…")).run([&](const Progress&) {
        done = watch->endFaults(lines);
    });
    if (!done) {
        QMessageBox box(QMessageBox::Warning, tr("Injected faults"), {}, QMessageBox::Ok, &window);
        box.setTextFormat(Qt::PlainText);
        box.setText(tr("Not all faults have ended: %1").arg(common::run::errorText(done.error())));
        box.exec();
    }
    return done.has_value();
}

bool InjectedFaultsButton::confirmLeave(common::run::RunView& run, QWidget& window)
{
    const auto* watch = run.isOpen() ? run.session().liveWatch() : nullptr;
    const auto faults = run.snapshot().injected;
    // Without a connection, the operator's permissions are unknown, so do not assume read-only
    // access.
    const bool onlyWatches = !mayEndFaults(run.snapshot())
        && std::ranges::contains(run.snapshot().nodes, session::LiveNode::State::Connected,
                                 &session::LiveNode::state);
    if (watch == nullptr || watch->ownsNodes() || faults.empty() || onlyWatches) {
        return true;
    }
    constexpr qsizetype maxLines = 12;
    QStringList lines{tr("These faults stay on the real nodes unless you end them:"), QString()};
    std::ranges::transform(faults, std::back_inserter(lines), textOfInjected);
    QMessageBox box(QMessageBox::Question, tr("Injected faults"), {},
                    QMessageBox::Yes | QMessageBox::No | QMessageBox::Cancel, &window);
    box.setTextFormat(Qt::PlainText);
    box.setText(lines.mid(0, maxLines).join(u'\n') + (lines.size() > maxLines ? "\n…" : ""));
    box.button(QMessageBox::Yes)->setText(tr("End all"));
    box.button(QMessageBox::No)->setText(tr("Keep faults"));
    box.button(QMessageBox::Cancel)->setText(tr("Cancel"));
    box.setDefaultButton(QMessageBox::Yes);
    const auto answer = box.exec();
    return answer == QMessageBox::No
        || (answer == QMessageBox::Yes && endFaults(run, faults, window));
}

} // namespace lightcone::window
