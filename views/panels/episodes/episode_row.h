#pragma once

#include "engine/explain/incidents/incident_text.h"
#include "views/common/theme/theme.h"

#include <QFrame>

class QGridLayout;
class QLabel;
class QPushButton;
class QToolButton;

namespace lightcone::panels::episodes {

/// Keeps each duration on one line with its unit.
QString withNonBreakingDurations(QString text);

/// One incident or episode in the list: its time and title, and what followed.
class EpisodeRow final : public QFrame
{
    Q_OBJECT

public:
    /// The links that the current row shows.
    struct EnabledLinks
    {
        bool messages = false;
        bool whatIf = false;
        bool request = false; ///< shown in every row, not only the current one
    };

    EpisodeRow(const common::theme::Theme& theme, QWidget* parent);

    /// Sets the row's texts. An episode has only a headline and a summary.
    void setContent(const explain::incidents::IncidentText& text, const QString& time);
    void setCostTable(const std::optional<explain::incidents::CostTableText>& table);
    /// Shows or hides the button for mitigations. Only an incident with an impact has the button.
    void setMitigationsOffered(bool offered);
    void setCurrent(bool current, EnabledLinks links);

    /// Returns the row's whole content as plain text, including collapsed parts.
    [[nodiscard]] QString text() const;

signals:
    void chosen();
    void messagesRequested();
    void lineChosen(std::size_t line);
    void whatIfRequested();
    void mitigationsRequested();
    void rerunRequested(lightcone::EventId act);
    void openRequestClicked();
    void exampleChosen(lightcone::EventId request);
    void copyRequested();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;

private:
    void arrange(bool isIncident);
    void showSentences();
    void showSteps();
    void showLinks();
    void showTable();
    [[nodiscard]] QString headingOf(const std::string& text) const;
    void followLink(const QString& link);
    [[nodiscard]] QString linkTo(const QString& target, const QString& html,
                                 render::ColorRole) const;

    const common::theme::Theme& m_theme;
    explain::incidents::IncidentText m_text;
    std::optional<explain::incidents::CostTableText> m_table;
    bool m_unfolded = false;
    bool m_current = false;
    QGridLayout* m_grid;
    QLabel* m_title;
    QLabel* m_time;
    QLabel* m_lines;
    QLabel* m_reruns;
    QLabel* m_links;
    QLabel* m_steps;
    QLabel* m_costs;
    QPushButton* m_mitigations;
    QToolButton* m_messages;
    QToolButton* m_whatIf;
    QToolButton* m_request;
    QToolButton* m_copy;
};

} // namespace lightcone::panels::episodes
