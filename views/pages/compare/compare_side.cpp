#include "views/pages/compare/compare_side.h"

#include "views/pages/compare/compare_formatter.h"

#include <utility>

namespace lightcone::pages::compare {

namespace {

/// Returns the description of this side's cluster. If both runs have the same cluster, returns an
/// empty string, because the shared column describes it.
QString subtitleOfSide(const ComparedRuns& compared, std::size_t which)
{
    const auto own = CompareFormatter::clusterText(compared.run(which).recording);
    return own == CompareFormatter::clusterText(compared.run(1 - which).recording) ? QString()
                                                                                   : own;
}

} // namespace

CompareSide::CompareSide(const common::theme::Theme& theme, ComparedRuns& compared,
                         std::size_t which, QWidget* parent)
    : CompareCard(theme, compared.names.at(which), subtitleOfSide(compared, which), parent)
    , m_overview(new CompareOverview(theme, compared, which, this))
    , m_topology(new panels::topology::Topology(theme, m_run.cursor(), m_run, this))
    , m_timeline(new panels::timeline::Canvas(theme, m_run.cursor(), m_run, this))
{
    m_run.cursor().setFollowsEnd(false);
    m_run.open(std::move(compared.sessions.at(which)));
    const auto& name = compared.names.at(which);
    m_overview->setAccessibleName(tr("Overview of %1").arg(name));
    m_topology->setAccessibleName(name);
    m_timeline->setAccessibleName(tr("Timeline of %1").arg(name));
    for (auto* picture : std::initializer_list<QWidget*>{m_overview, m_topology, m_timeline}) {
        // Ignore the pictures' size hints, so that both sides divide their space in the same way.
        picture->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        picture->setMinimumSize(picture->minimumSizeHint());
        bodyLayout().addWidget(picture, picture == m_topology ? 3 : 2);
    }
    connect(&m_run.cursor(), &common::theme::Cursor::changed, this, [this] {
        if (std::exchange(m_requestedMoment, m_run.cursor().instant())
            != m_run.cursor().instant()) {
            emit momentChanged(m_requestedMoment);
        }
    });
}

void CompareSide::setView(CompareMode view)
{
    constexpr int wideCard = 1400;
    m_view = view;
    m_overview->setVisible(view == CompareMode::Overview);
    m_topology->setVisible(view == CompareMode::Nodes);
    m_timeline->setVisible(view == CompareMode::Messages
                           || (view == CompareMode::Nodes && width() >= wideCard));
}

void CompareSide::resizeEvent(QResizeEvent* /*event*/)
{
    setView(m_view);
}

void CompareSide::goTo(Instant moment)
{
    // Set the exact instant and not only the event, because messages move between two events.
    m_requestedMoment = moment;
    m_run.cursor().setInstant(trace::eventAt(*trace(), moment), moment);
}

void CompareSide::goTo(EventId event)
{
    event = std::min(event, EventId(trace()->size()));
    m_requestedMoment = m_run.timeOf(event);
    m_run.cursor().setEvent(event, m_requestedMoment);
}

} // namespace lightcone::pages::compare
