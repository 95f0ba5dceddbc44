#include "views/window/stage/run_heading.h"

#include "engine/trace/capabilities.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/theme.h"
#include "views/window/parts/branch_button.h"
#include "views/window/parts/eliding_label.h"

#include <QBoxLayout>

namespace lightcone::window {

using common::run::EventFormatter;
using common::theme::Space;

RunHeading::RunHeading(common::run::RunView& run, const ActionRegistry& actions, QWidget* parent)
    : QWidget(parent)
    , m_run(run)
    , m_title(new ElidingLabel(this))
{
    m_title->setProperty("kind", "muted");
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(Space::wide, Space::medium, Space::medium, 2);
    row->addWidget(m_title, 1);
    row->addWidget(new BranchButton(run, actions, this));
    setFixedHeight(Space::medium + m_title->sizeHint().height() + 2);

    connect(&run, &common::run::RunView::opened, this, &RunHeading::refresh);
    connect(&run, &common::run::RunView::changed, this, &RunHeading::refresh);
    refresh();
}

QString RunHeading::title() const
{
    const auto& about = m_run.trace()->about();
    const auto sees = trace::capabilitiesOf(about);
    const bool hasSeed = !about.scenario.empty() && !sees.proxiesLinks;
    const auto live = sees.seesRequests ? tr("live") : tr("live, read-only");
    const auto origin = m_run.showsRealNodes()                       ? live
        : sees.readsLines                                            ? tr("from logs")
        : m_run.abilities().grow && !m_run.abilities().writeScenario ? tr("simulated")
        : m_run.isRecorded() && !hasSeed ? tr("trace")
                                         : tr("seed %1").arg(about.seed);
    return tr("%1 · %n nodes · %2", nullptr, static_cast<int>(about.members.size()))
        .arg(EventFormatter::protocolText(about, about.card.title), origin);
}

void RunHeading::refresh()
{
    m_title->setText(m_run.isOpen() && m_run.trace() ? title() : tr("No run is open"));
}

} // namespace lightcone::window
