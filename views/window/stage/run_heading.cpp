#include "views/window/stage/run_heading.h"

#include "engine/trace/capabilities.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"
#include "views/common/theme/theme.h"

#include <QBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QToolButton>

namespace lightcone::window {

using common::run::EventFormatter;
using common::theme::Space;

RunHeading::RunHeading(common::run::RunView& run, QList<QAction*> commands, QWidget* parent)
    : QWidget(parent)
    , m_run(run)
    , m_commands(std::move(commands))
    , m_title(new QLabel(this))
    , m_branch(new QToolButton(this))
    , m_branches(new QMenu(this))
{
    m_title->setProperty("kind", "muted");
    m_title->setTextFormat(Qt::PlainText);
    m_title->setWordWrap(true);
    m_title->setMinimumWidth(1);
    m_branch->setProperty("link", true);
    m_branch->setFocusPolicy(Qt::TabFocus);
    m_branch->setToolTip(tr("Branches"));
    m_branch->setAccessibleName(m_branch->toolTip());
    m_branch->setPopupMode(QToolButton::InstantPopup);
    m_branch->setMenu(m_branches);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(Space::wide, Space::medium, Space::medium, 2);
    row->addWidget(m_title, 1);
    row->addWidget(m_branch, 0, Qt::AlignTop);

    connect(m_branches, &QMenu::aboutToShow, this, &RunHeading::fillBranches);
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
    constexpr int widestName = 110;
    const bool open = m_run.isOpen() && m_run.trace();
    m_title->setText(open ? title() : tr("No run is open"));
    m_branch->setVisible(open);
    if (open) {
        const auto name =
            fontMetrics().elidedText(q(m_run.snapshot().branch().name), Qt::ElideRight, widestName);
        m_branch->setText(escapeMnemonics(name) + QStringLiteral(" ▾"));
    }
}

void RunHeading::fillBranches()
{
    m_branches->clear();
    const auto& snapshot = m_run.snapshot();
    for (const auto& branch : snapshot.branches) {
        const auto events = branch.unsimulated ? branch.unsimulated->events : branch.events;
        auto* action = m_branches->addAction(tr("%1, %Ln events", nullptr, static_cast<int>(events))
                                                 .arg(escapeMnemonics(q(branch.name))),
                                             this, [this, id = branch.id] {
                                                 m_run.session().switchTo(id);
                                                 m_run.pollSoon();
                                             });
        action->setCheckable(true);
        action->setChecked(branch.id == snapshot.current);
    }
    m_branches->addSeparator();
    m_branches->addActions(m_commands);
}

} // namespace lightcone::window
