#include "views/window/panels/requests_panel.h"

#include "views/common/run/selection.h"
#include "views/panels/timeline/timeline.h"
#include "views/window/lesson/lesson_stage.h"
#include "views/window/panels/panel_set.h"
#include "views/window/stage/filter_bar.h"

namespace lightcone::window {

RequestsPanel::RequestsPanel(PanelSet& panels)
    : WindowPanel(panels)
    , m_view(new panels::operations::OperationsView(m_shared.theme, m_shared.run, &m_window))
{
    setTab({.id = PanelId::Requests,
            .area = PanelArea::LowerOrSide,
            .title = tr("Requests"),
            .content = m_view,
            .offered = true});
    setCommand({.kind = PanelCommand::Kind::Navigate,
                .id = "operations",
                .text = tr("Client operations"),
                .keys = {Qt::CTRL | Qt::SHIFT | Qt::Key_O},
                .run = [this] { reveal(); }});
}

void RequestsPanel::connectTo(WindowCommands& /*commands*/)
{
    connect(&m_shared.run, &common::run::RunView::requestPicked, this, [this] {
        // Revealing the Details panel would end a running lesson.
        if (!m_panels.lesson().player().isNarrating()) {
            m_stage.reveal(PanelId::Details);
        }
        m_origin.opensMessages ? m_stage.openMessages() : m_stage.reveal(PanelId::Timeline);
        if (!m_view->isVisible()) {
            m_panels.timeline().setFocus();
        }
    });
    connect(&m_shared.run, &common::run::RunView::requestAsked, this, &RequestsPanel::storeOrigin);
    connect(&m_shared.run, &common::run::RunView::requestLeft, this,
            &RequestsPanel::returnToOrigin);
    auto* filter = &m_panels.filter();
    connect(filter, &FilterBar::queryChanged, this,
            [this](const QString& query) { m_view->filterBy(query); });
}

void RequestsPanel::storeOrigin()
{
    if (!m_shared.run.selection().request()) {
        auto fronts = m_stage.offeredPanels();
        std::erase_if(fronts, [this](PanelId id) { return !m_stage.isInFront(id); });
        // A link in the column opens the request's messages. A click in a picture only selects the
        // request, and must not move that picture.
        const bool isLink = std::ranges::any_of(
            std::array{PanelId::Episodes, PanelId::Details},
            [this](PanelId id) { return m_stage.panel(id).content->underMouse(); });
        const bool wasReading = m_stage.mode() == FrameMode::Reading;
        m_origin = {std::move(fronts), m_window.focusWidget(),
                    m_panels.timeline().canvas().showsOverview(), wasReading, isLink || wasReading};
    }
}

void RequestsPanel::returnToOrigin()
{
    const auto origin = std::exchange(m_origin, {});
    if (!origin.wasReading) {
        m_stage.closeMessages();
    }
    for (const auto id : origin.fronts) {
        m_stage.bringForward(id);
    }
    if (origin.showsOverview && !m_shared.run.selection().range()) {
        m_panels.timeline().showOverview();
    }
    if (origin.focus && origin.focus->isVisible()) {
        origin.focus->setFocus();
    }
}

void RequestsPanel::showSlowest(double percentile)
{
    m_panels.filter().setQuery({});
    reveal();
    m_view->showSlowest(percentile);
}

void RequestsPanel::reveal()
{
    m_stage.reveal(PanelId::Requests);
    m_view->setFocus();
}

} // namespace lightcone::window
