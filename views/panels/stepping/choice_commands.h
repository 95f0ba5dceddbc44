#pragma once

#include "views/common/run/stepping/manual_stepper.h"

#include <QCoreApplication>
#include <QPoint>

#include <vector>

class QToolButton;
class QWidget;

namespace lightcone::panels::stepping {

/// What the user can do with a choice besides taking it: the buttons of its row, and its menu.
class ChoiceCommands
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::panels::stepping::ChoiceCommands)

public:
    /// `owner` is the parent of the menus, which outlive a row.
    ChoiceCommands(common::run::RunView& run, QWidget& owner);

    /// Creates the buttons for the stepper's selected entry, which must exist.
    [[nodiscard]] std::vector<QToolButton*> makeButtons(QWidget& row) const;

    /// Opens the menu of an entry, if the entry has one. `at` is a global position.
    void showMenu(std::size_t index, QPoint at) const;

    /// Opens the menu of all requests and their receivers.
    void showAllRequests(QPoint at) const;

private:
    [[nodiscard]] std::vector<node::Member> receivers() const;
    void send(const std::string& request, NodeId to) const;

    common::run::RunView& m_run;
    QWidget& m_owner;
};

} // namespace lightcone::panels::stepping
