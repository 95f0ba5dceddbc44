#include "views/window/parts/branch_button.h"

#include "views/common/theme/text.h"

#include <QMenu>

namespace lightcone::window {

BranchButton::BranchButton(common::run::RunView& run, const ActionRegistry& actions,
                           QWidget* parent)
    : QToolButton(parent)
    , m_run(run)
    , m_actions(actions)
{
    setProperty("link", true);
    setProperty("small", true);
    setFocusPolicy(Qt::TabFocus);
    setToolTip(tr("Branches"));
    setAccessibleName(toolTip());
    setPopupMode(InstantPopup);
    setMenu(new QMenu(this));
    // The button's row keeps its height when the button appears.
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    connect(menu(), &QMenu::aboutToShow, this, &BranchButton::fillMenu);
    connect(&run, &common::run::RunView::opened, this, &BranchButton::refresh);
    connect(&run, &common::run::RunView::changed, this, &BranchButton::refresh);
    refresh();
}

void BranchButton::refresh()
{
    constexpr int widestName = 110;
    const bool hasSeveral = m_run.isOpen() && m_run.snapshot().branches.size() > 1;
    setVisible(hasSeveral);
    if (hasSeveral) {
        const auto name =
            fontMetrics().elidedText(q(m_run.snapshot().branch().name), Qt::ElideRight, widestName);
        setText(escapeMnemonics(name) + QStringLiteral(" ▾"));
    }
}

void BranchButton::fillMenu()
{
    menu()->clear();
    const auto& snapshot = m_run.snapshot();
    for (const auto& branch : snapshot.branches) {
        const auto events = branch.unsimulated ? branch.unsimulated->events : branch.events;
        auto* action = menu()->addAction(tr("%1, %Ln events", nullptr, static_cast<int>(events))
                                             .arg(escapeMnemonics(q(branch.name))),
                                         this, [this, id = branch.id] {
                                             m_run.session().switchTo(id);
                                             m_run.pollSoon();
                                         });
        action->setCheckable(true);
        action->setChecked(branch.id == snapshot.current);
    }
    menu()->addSeparator();
    for (const auto* id : {"fork", "compare", "renameBranch", "removeBranch"}) {
        menu()->addAction(m_actions[id]);
    }
}

} // namespace lightcone::window
