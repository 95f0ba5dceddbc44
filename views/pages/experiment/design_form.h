#pragma once

#include "views/pages/experiment/experiment_context.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>

namespace lightcone::pages::experiment {

/// The form for an experiment's design: what is varied, what is measured, and what happens in each
/// run.
class DesignForm final : public QWidget
{
    Q_OBJECT

public:
    /// A design that neither varies nor measures anything gets the protocol's first variable.
    DesignForm(const ExperimentContext& context, search::experiment::ExperimentDesign design,
               scenario::parser::PlanPtr cluster);

    /// Returns the design, or the error in the user's input.
    [[nodiscard]] Result<search::experiment::ExperimentDesign> design() const;
    void setSeeds(std::size_t seeds) { m_design.seeds = seeds; }

    /// Shows an error of the design below the field that causes it. Returns false if no single
    /// field does.
    bool showError(const Error& error);

    /// Returns the error's message in the window's language.
    [[nodiscard]] QString errorMessage(const Error& error) const;

signals:
    void changed();

private:
    struct VariationRow
    {
        QComboBox* setting = new QComboBox;
        QLineEdit* values = new QLineEdit;
    };

    void addRow(std::size_t which);
    void addMeasure();
    void addLines();
    void addSection(const QString& title);
    void addWatchedField(QLineEdit& field);
    void proposeValues(std::size_t which);
    void markEdited();
    void markErrors();
    [[nodiscard]] QString measureLine() const;
    [[nodiscard]] static QString varyLine(const VariationRow& row);
    [[nodiscard]] QString conditionalText(const QString& text,
                                          const faults::actions::Setting& only) const;
    void refresh();
    [[nodiscard]] QString actText(std::size_t line, std::map<std::string, std::size_t>& unused,
                                  std::string& newest) const;
    [[nodiscard]] QString targetText(const std::string& target) const;
    void askTarget(const QString& link);

    const ExperimentContext& m_context;
    search::experiment::ExperimentDesign m_design;
    scenario::parser::PlanPtr m_cluster;
    std::vector<search::experiment::Variable> m_variables;
    std::array<VariationRow, search::experiment::maxVariations> m_rows;
    QComboBox* m_measure = new QComboBox;
    QLineEdit* m_query = new QLineEdit;
    QLineEdit* m_bound = new QLineEdit; ///< shown for a sweep of load, or if it has a text
    QLabel* m_lines = plainLabel("");
    QCheckBox* m_proposal = new QCheckBox;
    bool m_keepsMeasure = false; ///< true if the metric was chosen explicitly
    bool m_keepsProposal = false;
};

} // namespace lightcone::pages::experiment
