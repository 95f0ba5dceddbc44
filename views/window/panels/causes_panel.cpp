#include "views/window/panels/causes_panel.h"

#include "views/common/run/causes/perspective_model.h"
#include "views/common/run/selection.h"
#include "views/panels/causes/perspective_label.h"
#include "views/panels/causes/value_history_label.h"
#include "views/panels/timeline/timeline.h"
#include "views/window/panels/cluster_panel.h"
#include "views/window/panels/panel_set.h"
#include "views/window/parts/notice_bar.h"

#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

namespace lightcone::window {

CausesPanel::CausesPanel(PanelSet& panels, ClusterPanel& cluster)
    : WindowPanel(panels)
    , m_cluster(cluster)
{
    using common::theme::Space;
    auto* view = new QScrollArea(&m_window);
    auto* content = new QWidget(view);
    content->setMinimumWidth(1);
    m_history = new panels::causes::ValueHistoryLabel(m_shared.theme, m_shared.run, content);
    auto* rows = new QVBoxLayout(content);
    rows->setContentsMargins(Space::wide, Space::medium, Space::wide, Space::medium);
    rows->setSpacing(Space::section);
    // The short perspective label comes first, so that a long history cannot push its exit link out
    // of view.
    rows->addWidget(new panels::causes::PerspectiveLabel(m_shared.theme, m_shared.run, content));
    rows->addWidget(m_history);
    rows->addStretch(1);
    view->setWidget(content);
    view->setWidgetResizable(true);
    view->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    view->setAccessibleName(tr("Causes"));
    setTab({.id = PanelId::Causes,
            .area = PanelArea::ColumnOrSide,
            .title = tr("Causes"),
            .content = view,
            .offered = hasQuestion()});
    setCommand({.kind = PanelCommand::Kind::Navigate,
                .id = "seenBy",
                .text = tr("As seen by the selected node"),
                .keys = {Qt::CTRL | Qt::SHIFT | Qt::Key_W, Qt::CTRL | Qt::SHIFT | Qt::Key_U},
                .run = [this] { toggleObserver(); }});
}

bool CausesPanel::hasQuestion() const
{
    return m_shared.run.perspective().chosenObserver()
        || m_shared.run.valueHistory().history().node;
}

bool CausesPanel::isUpToDate() const
{
    return m_shared.run.perspective().isUpToDate()
        && !m_shared.run.valueHistory().history().isSearching;
}

void CausesPanel::connectTo(WindowCommands& /*commands*/)
{
    using common::run::PerspectiveModel;
    using common::run::ValueHistoryModel;
    const auto* perspective = &m_shared.run.perspective();
    const auto* history = &m_shared.run.valueHistory();
    const auto refreshTab = [this] { m_stage.setOffered(PanelId::Causes, hasQuestion()); };
    connect(perspective, &PerspectiveModel::changed, this, refreshTab);
    connect(history, &ValueHistoryModel::changed, this, refreshTab);
    connect(perspective, &PerspectiveModel::requested, this, [this] {
        m_shared.run.selection().setIsolated(false);
        m_panels.timeline().canvas().showMessages();
        m_stage.reveal(PanelId::Causes);
    });
    connect(history, &ValueHistoryModel::requested, this,
            [this] { m_stage.reveal(PanelId::Causes); });
    connect(history, &ValueHistoryModel::selectionChanged, this, &CausesPanel::showSelectedChain);
    connect(m_history, &panels::causes::ValueHistoryLabel::ruleRequested, &m_cluster,
            &ClusterPanel::showAlgorithm);
}

void CausesPanel::toggleObserver()
{
    auto& perspective = m_shared.run.perspective();
    const auto node = m_shared.cursor.node();
    if (perspective.chosenObserver() && (!node || node == perspective.chosenObserver())) {
        perspective.setObserver({});
    } else if (!perspective.isAvailable()) {
        m_panels.notice().showInfo(tr("This view needs a run with messages and states."));
    } else if (!node) {
        m_panels.notice().showInfo(tr("Select a node first."));
    } else {
        perspective.setObserver(node);
    }
}

void CausesPanel::showSelectedChain()
{
    const auto* change = m_shared.run.valueHistory().selectedChange();
    if (change == nullptr) {
        return;
    }
    // Show only the last links of a long chain, so that the change itself stays in view.
    constexpr std::size_t maxLinksInView = 5;
    const auto& events = change->chain.events;
    m_shared.run.selection().setIsolated(false);
    m_stage.bringForward(PanelId::Timeline);
    m_panels.timeline().canvas().showStepsAround(
        events[std::min(events.size(), maxLinksInView) - 1]);
}

} // namespace lightcone::window
