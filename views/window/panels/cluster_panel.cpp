#include "views/window/panels/cluster_panel.h"

#include "engine/scenario/parser/scenario.h"
#include "engine/session/library/rule_code.h"
#include "engine/trace/capabilities.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"
#include "views/panels/inspector/code_dialog.h"
#include "views/window/commands/commands.h"
#include "views/window/commands/compare_commands.h"
#include "views/window/commands/fault_commands.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/lesson/lesson_stage.h"
#include "views/window/panels/panel_set.h"
#include "views/window/parts/notice_bar.h"

#include <filesystem>

namespace lightcone::window {

ClusterPanel::ClusterPanel(PanelSet& panels, panels::topology::Topology& topology)
    : WindowPanel(panels)
    , m_view(topology)
    , m_lesson(new LessonStage(m_shared, topology, panels.notice(), m_stage))
{
    topology.enableToolbar();
    connect(m_lesson, &LessonStage::narratingChanged, &topology,
            &panels::topology::Topology::setNarrated);
    setTab({.id = PanelId::Cluster,
            .area = PanelArea::Upper,
            .title = tr("Topology"),
            .content = m_lesson,
            .offered = true});
    setCommand({.kind = PanelCommand::Kind::Navigate,
                .id = "algorithm",
                .text = tr("Algorithm"),
                .keys = {Qt::CTRL | Qt::SHIFT | Qt::Key_A},
                .run = [this] { showAlgorithm({}); }});
}

panels::topology::BoardView& ClusterPanel::board() const
{
    return *m_view.findChild<panels::topology::BoardView*>();
}

void ClusterPanel::connectTo(WindowCommands& commands)
{
    connect(m_lesson, &LessonStage::lessonRequested, &commands.files(), &FileCommands::open);
    connect(m_lesson, &LessonStage::twinRequested, this,
            [&commands] { commands.compare().compareWithTwin(); });
    connect(&m_stage, &Stage::columnRequested, this, [this] { m_lesson->setNarrating(false); });
    connectBoard(commands);
    connectFaults(commands.faults());
    connectPlacement();
}

void ClusterPanel::connectBoard(WindowCommands& commands)
{
    using panels::topology::BoardView;
    auto* view = &board();
    connect(
        view, &BoardView::stepChosen, this, [this] { m_stage.bringForward(PanelId::Details); },
        Qt::QueuedConnection);
    connect(&m_shared.playback, &common::run::PlaybackController::changed, this,
            [this, view] { view->setPlaying(m_shared.playback.isPlaying()); });
    connect(m_actions["step"], &QAction::triggered, this,
            [this] { m_shared.cursor.setMessage({}); });
    connect(view, &BoardView::injectedBugRequested, &commands.compare(),
            &CompareCommands::compareWithRuleBug);
    connect(view, &BoardView::codeRequested, this, &ClusterPanel::showCode);
}

void ClusterPanel::connectFaults(FaultCommands& faults)
{
    using panels::topology::Topology;
    connect(&m_shared.playback, &common::run::PlaybackController::changed, this, [this] {
        const auto& playback = m_shared.playback;
        // The pace of lessons has no fixed factor, and is always slow motion.
        const auto pace = playback.paceAt(playback.pace());
        const double factor = playback.followsRealNodes() ? 1
            : pace == session::lessonPace                 ? 0.01
                                                          : pace.factor;
        m_view.setSpeed(playback.isPlaying() ? factor : 0);
    });
    m_view.toolbar().setRepairAction(m_actions["repair"]);
    connect(&faults, &FaultCommands::cutToolRequested, this, [this] {
        m_stage.reveal(PanelId::Cluster);
        m_view.toolbar().setTool(panels::topology::FaultTool::Cut);
    });
    connect(&m_view, &Topology::clockDialogRequested, this, [this, &faults](NodeId node) {
        m_shared.cursor.setNode(node);
        faults.askClock();
    });
    connect(&m_view, &Topology::diskDialogRequested, this, [this, &faults](NodeId node) {
        m_shared.cursor.setNode(node);
        faults.askDisk();
    });
    connect(&m_view, &Topology::requestDialogRequested, &faults, &FaultCommands::askRequestOf);
    connect(&m_view, &Topology::linkDialogRequested, &faults, &FaultCommands::askLinkBetween);
}

/// Saves and restores the positions of the nodes, separately for each protocol.
void ClusterPanel::connectPlacement()
{
    const auto protocol = [this] { return q(m_shared.run.trace()->about().card.id); };
    connect(&m_view, &panels::topology::Topology::placementChanged, this, [this, protocol] {
        if (m_shared.run.isOpen()) {
            m_shared.settings.setPlacement(protocol(), m_view.placement());
        }
    });
    connect(&m_shared.run, &common::run::RunView::opened, this, [this, protocol] {
        if (m_shared.run.isOpen()) {
            m_view.setPlacement(m_shared.settings.placement(protocol()));
        }
    });
}

void ClusterPanel::setPath(const QString& path)
{
    m_lesson->setPath(path);
    showToolsOfLesson();
}

/// Offers the list of messages in flight, if the lesson picks messages.
void ClusterPanel::showToolsOfLesson()
{
    const auto& trace = m_shared.run.trace();
    const bool isLesson =
        trace && m_lesson->player().hasTexts() && !trace::capabilitiesOf(trace->about()).readsLines;
    bool picks = false;
    if (const auto parsed =
            scenario::parser::parseScenario(isLesson ? m_lesson->player().scenario() : "")) {
        for (const auto& line : parsed->lines) {
            const auto* act = std::get_if<faults::actions::Act>(&line.statement);
            picks = picks || std::get_if<faults::actions::MessageAction>(act) != nullptr;
        }
    }
    m_stage.setOffered(PanelId::InFlight, picks);
    m_stage.setNarrated(isLesson);
}

std::vector<dialogs::exports::ExportableView> ClusterPanel::exportViews() const
{
    std::vector<dialogs::exports::ExportableView> views;
    views.push_back({tr("Topology"), [this] { return m_view.figure(); }});
    return views;
}

void ClusterPanel::showAlgorithm(const QString& rule)
{
    auto& view = board();
    m_stage.reveal(PanelId::Cluster);
    if (view.showAlgorithm(rule) && view.isHidden()) {
        // A small window has room for the board only if the panel is maximised.
        m_stage.maximizePanel(PanelId::Cluster);
    }
    if (view.showAlgorithm(rule)) {
        view.setFocus(Qt::TabFocusReason);
    } else {
        m_panels.notice().showInfo(tr("No algorithm is available at this point of the run."));
    }
}

void ClusterPanel::showCode(const node::RuleCard& rule)
{
    const auto& about = m_shared.run.trace()->about();
    const std::filesystem::path manual = m_shared.services.manual.toStdString();
    auto places =
        session::codeOfRule(session::codeFolderOf(manual.parent_path(), about.card.id), rule.name);
    if (places.empty()) {
        m_panels.notice().showInfo(tr("The source code of this rule is not on this machine."));
        return;
    }
    (new panels::inspector::CodeDialog(m_shared.theme,
                                       common::run::EventFormatter::protocolText(about, rule.text),
                                       std::move(places), &m_window))
        ->show();
}

} // namespace lightcone::window
