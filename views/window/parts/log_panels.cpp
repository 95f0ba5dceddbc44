#include "views/window/parts/log_panels.h"

#include "engine/trace/capabilities.h"

#include <algorithm>
#include <utility>

namespace lightcone::window {

namespace {

/// Returns true if the logs have election summaries, but no violations and no remarks that the user
/// should read first.
bool hasOnlyElections(const panels::logs::LogDigest& digest)
{
    return !digest.summaries.empty() && digest.report.remarks.empty()
        && std::ranges::all_of(digest.files,
                               [](const auto& file) { return file.second.violatingLines.empty(); });
}

} // namespace

LogPanels::LogPanels(const WindowContext& shared, Stage& stage,
                     panels::timeline::Timeline& timeline)
    : QObject(stage.window())
    , m_shared(shared)
    , m_stage(stage)
    , m_timeline(timeline)
    , m_digester(shared.run)
    , m_findings(new panels::logs::LogFindingsView(shared.theme, shared.run, m_digester, &stage))
    , m_lines(new panels::logs::LogLinesView(shared.theme, shared.run, m_digester, &stage))
{
    stage.add({.id = PanelId::Findings,
               .area = PanelArea::Column,
               .title = tr("Findings"),
               .content = m_findings});
    stage.add({.id = PanelId::Lines,
               .area = PanelArea::LowerOrSide,
               .title = tr("Lines"),
               .content = m_lines});
    connect(m_findings, &panels::logs::LogFindingsView::eventRequested, this,
            &LogPanels::showEventInTimeline);
    connect(m_findings, &panels::logs::LogFindingsView::filterRequested, &timeline,
            &panels::timeline::Timeline::filterBy);
    connect(&timeline, &panels::timeline::Timeline::filterChanged, m_findings,
            &panels::logs::LogFindingsView::setFilter);
    connect(m_findings, &panels::logs::LogFindingsView::unparsedLinesRequested, this, [this] {
        m_stage.reveal(PanelId::Lines);
        m_lines->showUnparsed();
    });
    connect(&shared.run, &common::run::RunView::opened, this, &LogPanels::updateVisibility);
    connect(&m_digester, &panels::logs::LogDigester::changed, this, [this] {
        if (m_digester.digest() && std::exchange(m_needsInitialEvent, false)) {
            showEventInTimeline(m_findings->initialEvent());
            if (hasOnlyElections(*m_digester.digest())) {
                m_stage.bringForward(PanelId::Episodes);
            }
        }
    });
}

void LogPanels::connectTo(const LogCommands& commands, FileCommands& files,
                          const ActionRegistry& actions)
{
    connect(m_findings, &panels::logs::LogFindingsView::mappingRequested, actions["mapping"],
            &QAction::trigger, Qt::QueuedConnection);
    connect(m_findings, &panels::logs::LogFindingsView::runChoiceRequested, actions["chooseRun"],
            &QAction::trigger, Qt::QueuedConnection);
    const auto offer = [this, &commands] {
        m_findings->setOfferedLinks(commands.hasMapping(), commands.runCount());
    };
    connect(&m_digester, &panels::logs::LogDigester::changed, this, offer);
    connect(&files, &FileCommands::opened, this, offer);
    connect(&files, &FileCommands::aboutToReplaceRun, this, [this] {
        m_needsInitialEvent = true;
        if (m_shown) {
            m_timeline.filterBy({}); // the filter's topics do not exist in another run
        }
    });
}

bool LogPanels::areShown() const
{
    return m_shown;
}

void LogPanels::updateVisibility()
{
    const auto& trace = m_shared.run.trace();
    m_shown = trace && trace::capabilitiesOf(trace->about()).readsLines;
    m_stage.setOffered(PanelId::Findings, m_shown);
    m_stage.setOffered(PanelId::Lines, m_shown);
    if (!m_shown) {
        return;
    }
    if (m_digester.isFollowing()) {
        m_stage.bringForward(PanelId::Episodes);
        return;
    }
    m_stage.bringForward(PanelId::Findings);
    m_stage.revealBeside(PanelId::Lines);
}

void LogPanels::showEventInTimeline(EventId event)
{
    if (event) {
        m_shared.playback.goTo(event);
        m_timeline.canvas().showStepsAround(event);
    }
}

} // namespace lightcone::window
