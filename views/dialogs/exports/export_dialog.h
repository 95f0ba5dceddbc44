#pragma once

#include "views/dialogs/exports/offers.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QTimer>

#include <optional>
#include <utility>
#include <vector>

class QFormLayout;
class QHBoxLayout;
class QListWidget;
class QToolButton;

namespace lightcone::dialogs::exports {

class ExportPreview;

/// Lists the common exports, and on demand all exports by category. Shows a preview of the selected
/// export, and writes it to a file or copies it to the clipboard.
class ExportDialog final : public QDialog
{
    Q_OBJECT

public:
    /// `offers` must not be empty. `visible` is the time range that the timeline shows.
    ExportDialog(const common::theme::Theme& theme, common::run::RunView& run,
                 std::vector<ExportOffer> offers,
                 std::optional<std::pair<Instant, Instant>> visible, QWidget* parent);

    /// Appends offers to their categories, and selects the first suggested one.
    void addOffers(std::vector<ExportOffer> offers);
    /// Selects the offer with the given title. An uncommon offer brings all offers into the list.
    void selectOffer(const QString& title);

    [[nodiscard]] QString offerTitle() const { return selectedOffer().title; }
    /// Selects the format with the given title, if the selected offer has it.
    void selectFormat(const QString& title) { m_format->setCurrentText(title); }
    [[nodiscard]] QString formatTitle() const { return format().title; }

    /// Sets the suggested file name, without its extension.
    void suggestFileName(const QString& path);
    void suggestFilter(const QString& query) { m_filter->setText(query); }

    /// Returns true if the file does not exist, or if the user agrees to replace it.
    static bool confirmOverwrite(QWidget* parent, const QString& title, const QString& path);

signals:
    void written(const QString& path);
    void copied();

private:
    /// The data of the ranges' list items. FirstUnit + i stands for the offer's RangeUnit i.
    enum class Range : std::uint8_t { All, Visible, Around, Selected, FirstUnit };

    void buildForm();
    QWidget* makeButtons();
    void showAllOffers(bool all);
    void showOffer();
    void showFormat();
    void listRangeUnits();
    /// Lists the choices or rounds if the range is selected by them, and hides both lists
    /// otherwise.
    void showRangeParts();
    [[nodiscard]] Range range() const;
    void browse();
    void write();
    void copy();
    /// Runs the job in the background. `use` receives the output on the GUI thread.
    void startJob(ExportJob job, std::function<void(const ExportOutput&)> use);
    void setBusy(bool busy);
    void finish(const Result<void>& result, const QString& path, const QString& warning = {});
    [[nodiscard]] const ExportOffer& selectedOffer() const { return m_offers.at(m_chosen); }
    [[nodiscard]] const FileFormat& format() const;
    [[nodiscard]] Result<ExportOptions> exportOptions() const;
    /// Returns the job for the selected offer. The job fails if the options are invalid.
    [[nodiscard]] ExportJob makeJob(const QString& path = {}) const;
    void showError(const QString& sentence);

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    std::vector<ExportOffer> m_offers;
    std::size_t m_chosen = 0;
    std::optional<std::pair<Instant, Instant>> m_visible;
    QListWidget* m_offerList;
    QToolButton* m_moreOffers;
    bool m_showsAllOffers = false;
    QLabel* m_text;
    ExportPreview* m_preview;
    QFormLayout* m_form;
    QComboBox* m_format;
    QLineEdit* m_title;
    QComboBox* m_content;
    QComboBox* m_range;
    QHBoxLayout* m_partsRow;
    QComboBox* m_firstPart;
    QComboBox* m_lastPart;
    std::vector<render::FigurePart> m_parts;
    QLineEdit* m_filter;
    QCheckBox* m_solutions;
    QLineEdit* m_path;
    QLabel* m_error;
    QProgressBar* m_progress;
    QPushButton* m_write = nullptr;
    QPushButton* m_copy = nullptr;
    QTimer m_tick;
    BackgroundJob* m_runningJob = nullptr;
};

} // namespace lightcone::dialogs::exports
