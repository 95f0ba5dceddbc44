#pragma once

#include "views/common/run/stepping/manual_stepper.h"
#include "views/common/theme/theme.h"

#include <QScrollArea>

#include <span>
#include <vector>

class QToolButton;
class QVBoxLayout;

namespace lightcone::panels::stepping {

class ChoiceDetails;
class ChoiceRow;

/// Creates a button that looks like a link.
QToolButton* makeStepLink(const QString& text, const QString& hint, QWidget* parent);

/// The groups of choices, with the details of the selected choice below its row.
class ChoiceListView final : public QScrollArea
{
    Q_OBJECT

public:
    ChoiceListView(const common::theme::Theme& theme, common::run::RunView& run, QWidget* parent);

    [[nodiscard]] bool unfoldsBundle() const { return m_unfoldsBundle; }
    void showAllRequests();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    /// A row or a chip, and the widget of the list after which its details belong.
    struct ShownEntry
    {
        ChoiceRow* row;
        QWidget* line;
    };

    void refresh();
    void rebuild();
    void addHeading(std::size_t group);
    void addRows(std::span<const std::size_t> entries);
    void addChips(std::span<const std::size_t> entries);
    [[nodiscard]] ChoiceRow* makeRow(std::size_t index, bool isChip, QWidget* parent);

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    common::run::ManualStepper& m_stepper;
    QVBoxLayout* m_lines;
    ChoiceDetails* m_details;
    std::vector<ShownEntry> m_shown;
    /// What the widgets were built for.
    std::shared_ptr<const session::SteppingMoment> m_builtMoment;
    std::vector<std::size_t> m_builtEntries;
    int m_builtWidth = 0;
    std::size_t m_maxRowsOfGroup;
    bool m_unfoldsBundle = false;
};

} // namespace lightcone::panels::stepping
