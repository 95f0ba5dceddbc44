#include "views/window/commands/opening/program_commands.h"

#include "engine/modules/modules.h"
#include "views/common/run/error_text.h"
#include "views/common/theme/text.h"
#include "views/dialogs/general/manual_viewer.h"
#include "views/dialogs/general/program_dialogs.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace lightcone::window {

const real::programs::Challenge* challengeNamed(const QString& id)
{
    const auto module = modules::load<real::programs::Module>();
    const auto all =
        module ? (*module)->challenges() : std::span<const real::programs::Challenge>();
    const auto found = std::ranges::find(all, id.toStdString(), &real::programs::Challenge::id);
    return found != all.end() ? &*found : nullptr;
}

ProgramCommands::ProgramCommands(const WindowContext& shared, ActionRegistry& actions,
                                 FileCommands& files, NoticeBar& notice, QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_actions(actions)
    , m_files(files)
    , m_notice(notice)
    , m_window(window)
{
    actions.beginGroup(tr("File"));
    actions.add("ownNodes", tr("Run &my own nodes…"), {Qt::CTRL | Qt::SHIFT | Qt::Key_P},
                [this] { askProgram(nullptr); });
    actions.requireModule(real::programs::Module::name, {"ownNodes"});
    actions.add("firstNode", tr("Your &first node"), {}, [this] { showFirstNode(); });
    actions.beginGroup(tr("Run"));
    actions.add("judge", tr("&Heal and check now"), {Qt::CTRL | Qt::SHIFT | Qt::Key_J}, [this] {
        m_shared.playback.goToEnd();
        m_shared.run.act("stop");
        m_shared.playback.play();
    });
    connect(actions["reload"], &QAction::triggered, this, &ProgramCommands::startAgain);
    connect(&files, &FileCommands::aboutToReplaceRun, this, [this] {
        m_shared.settings.programWatch.reset();
        m_shared.settings.shrunk.reset();
        m_shared.settings.repeated.reset();
    });
    connect(&files, &FileCommands::opened, this, &ProgramCommands::started);
    connect(&shared.run, &common::run::RunView::changed, this, &ProgramCommands::refresh);
    connect(&shared.run, &common::run::RunView::opened, this, [this] {
        if (showsPrograms()) {
            m_over = false;
            m_notice.hide();
            m_shared.cursor.requestRange({}, Instant(std::chrono::seconds(3)));
            m_shared.playback.play();
        }
    });
    refresh();
}

bool ProgramCommands::showsPrograms() const
{
    return m_shared.run.abilities().checkAtEnd;
}

void ProgramCommands::refresh()
{
    const bool over = m_shared.run.snapshot().finished;
    m_actions["judge"]->setEnabled(showsPrograms() && !over);
    if (!std::exchange(m_over, over) && over && showsPrograms()) {
        emit verdictReady();
    }
}

void ProgramCommands::askChallenge(const QString& id)
{
    if (const auto* challenge = challengeNamed(id)) {
        askProgram(challenge);
    }
}

void ProgramCommands::askProgram(const real::programs::Challenge* challenge)
{
    const auto& settings = m_shared.settings;
    auto* dialog = new dialogs::general::ProgramDialog(
        challenge != nullptr ? settings.programFor(q(challenge->id)) : settings.program(),
        m_shared.services.samples, &m_window, challenge);
    connect(dialog, &dialogs::general::ProgramDialog::helpRequested, this, [this, challenge] {
        dialogs::general::showManual(m_shared.services.manual,
                                     challenge != nullptr ? QStringLiteral("guides/challenges.md")
                                                          : QStringLiteral("guides/first-node.md"),
                                     m_window);
    });
    connect(dialog, &QDialog::finished, this, [this, dialog, challenge](int result) {
        const auto& plan = dialog->plan();
        if (result == QDialog::Accepted && plan && start(*plan, dialog->restartsOnChange())) {
            if (challenge != nullptr) {
                m_shared.settings.setProgramFor(q(challenge->id), dialog->clusterLine());
            } else {
                m_shared.settings.setProgram(dialog->clusterLine());
            }
        }
        dialog->deleteLater();
    });
    dialog->show();
}

bool ProgramCommands::wasStartedFromDialog() const
{
    return m_shared.settings.lastPrograms && showsPrograms() && m_files.path().isEmpty();
}

bool ProgramCommands::canRestartSilently() const
{
    return wasStartedFromDialog() && !m_files.isOpening() && !m_files.hasUnsavedWork();
}

/// Restarts the last programs. Does nothing for a run from a file. Such a run is reopened instead,
/// which asks for consent again.
void ProgramCommands::startAgain()
{
    const auto& settings = m_shared.settings;
    if (const auto plan = settings.lastPrograms; plan && wasStartedFromDialog()) {
        start(*plan, settings.programWatch.has_value(), settings.shrunk,
              settings.shrunk.has_value());
    }
}

bool ProgramCommands::startShrunk(const real::programs::ShrinkResult& shrunk)
{
    const auto read = scenario::parser::parseScenario(shrunk.scenario);
    const auto plan =
        read ? modules::loaded<real::programs::Module>().planPrograms(*read) : read.error();
    if (!plan) {
        m_notice.showWarning(common::run::errorMessage(plan.error()));
    }
    return plan && start(*plan, m_shared.settings.programWatch.has_value(), shrunk);
}

bool ProgramCommands::start(const real::programs::ProgramPlan& plan, bool watches,
                            std::optional<real::programs::ShrinkResult> shrunk, bool repeats)
{
    const auto& module = modules::loaded<real::programs::Module>();
    const auto stamp = module.programFingerprint(plan);
    std::optional<real::programs::RepeatResult> repeated;
    const auto open = [&](const Progress& progress) {
        // A single run says little about a race condition, so the run is repeated.
        if (repeats) {
            repeated = module.repeatRun(plan.settings, progress);
        }
        const auto kept = repeats ? repeated->worst : shrunk ? shrunk->failing : nullptr;
        return kept ? module.openReplayableRun(plan, *kept) : module.startPrograms(plan);
    };
    const auto doing = repeats ? tr("Repeating the shrunk run…") : tr("Starting the run…");
    if (!m_files.replaceRun({{}, doing, tr("The run cannot start"), open})) {
        return false;
    }
    m_shared.settings.lastPrograms = plan;
    m_shared.settings.shrunk = std::move(shrunk);
    m_shared.settings.repeated = std::move(repeated);
    if (watches) {
        m_shared.settings.programWatch.emplace(stamp);
    }
    emit m_files.opened();
    return true;
}

void ProgramCommands::showFirstNode()
{
    dialogs::general::showManual(m_shared.services.manual, QStringLiteral("guides/first-node.md"),
                                 m_window);
}

} // namespace lightcone::window
