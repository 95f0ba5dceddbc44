#include "views/window/commands/clipboard_commands.h"

#include "engine/session/saving/session_metadata.h"
#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"
#include "views/window/commands/opening/log_commands.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QRegularExpression>

namespace lightcone::window {

ClipboardCommands::ClipboardCommands(const WindowContext& shared, ActionRegistry& actions,
                                     FileCommands& files)
    : QObject(&files)
    , m_shared(shared)
    , m_files(files)
{
    auto* copies = actions.add("copyText", tr("Copy as text"), {Qt::CTRL | Qt::SHIFT | Qt::Key_C},
                               [this] { copy(); });
    actions.add("pasteText", tr("Open from clipboard"),
                {Qt::CTRL | Qt::SHIFT | Qt::Key_V, Qt::CTRL | Qt::Key_V}, [this] { paste(); });
    const auto refresh = [this, copies] {
        copies->setEnabled(m_shared.run.trace() && m_shared.run.abilities().simulate);
    };
    connect(&shared.run, &common::run::RunView::branchChanged, this, refresh);
    refresh();
}

void ClipboardCommands::copy()
{
    auto& run = m_shared.run;
    const auto scenario = run.session().toScenarioText();
    const auto here = m_shared.cursor.event();
    if (!scenario || here > session::lastMarkedEvent) {
        emit run.actFailed(scenario ? tr("Copy as text works only within the first two million "
                                         "events. Save the trace instead.")
                                    : common::run::errorMessage(scenario.error()));
        return;
    }
    QGuiApplication::clipboard()->setText(
        q(session::withOpeningEvent(*scenario, *run.trace(), here)));
    emit m_files.statusReported(tr("Copied. Edit ▸ Open from clipboard opens this run at event %1.")
                                    .arg(common::run::EventFormatter::countText(here.value)));
}

void ClipboardCommands::paste()
{
    const auto* copied = QGuiApplication::clipboard()->mimeData();
    if (const auto files = copied != nullptr ? FileCommands::filesIn(*copied) : QString();
        !files.isEmpty()) {
        m_files.open(files);
        return;
    }
    auto text = QGuiApplication::clipboard()->text();
    // Text that is copied from a chat often has its code in Markdown fences.
    const QRegularExpression fenced(QStringLiteral(R"((?ms)^```(?:\w*\r?\n)?(.*?)```\s*$)"));
    QStringList blocks; // a bug report may have one log block per node
    for (const auto& match : fenced.globalMatch(text)) {
        blocks << match.captured(1);
    }
    const auto whole = blocks.isEmpty() ? text : blocks.join(u'\n');
    text = blocks.value(0, text);
    if (!whole.trimmed().isEmpty() && !LogCommands::isScenario(text)) {
        emit m_files.logPasted(whole);
        return;
    }
    const auto open = [&](const Progress&) {
        return m_shared.services.openText(text.toStdString());
    };
    if (m_files.replaceRun(
            {{}, tr("Starting the run…"), tr("The copied text is not a scenario"), open})) {
        emit m_files.opened();
    }
}

} // namespace lightcone::window
