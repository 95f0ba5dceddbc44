#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"
#include "views/panels/logs/log_digest.h"
#include "views/panels/timeline/canvas.h"

#include <QDialog>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTimer>

#include <optional>
#include <string>
#include <vector>

namespace lightcone::dialogs::general {

/// Lets the user define how a log is parsed, by marking words in sample lines or by editing the
/// mapping's text. A timeline of the log's first lines is updated after each change.
class MappingDialog final : public QDialog
{
    Q_OBJECT

public:
    /// `file` is the default path for saving the mapping.
    MappingDialog(const common::theme::Theme& theme, const real::logs::Module& module,
                  panels::logs::InputsPtr inputs, const QString& mapping, QString file,
                  QWidget* parent);

    /// The mapping as it would be saved.
    [[nodiscard]] QString text() const { return m_source->toPlainText(); }

    /// Returns the run that was parsed from the log's first lines. It is closed while the mapping
    /// matches no line.
    [[nodiscard]] const common::run::RunView& preview() const { return m_preview; }

    void accept() override;
    ~MappingDialog() override;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QWidget* makeSamples();
    QWidget* makeSource();
    QLayout* makeButtons();
    void fillMeanings();
    void showMeaningsMenu(const QPoint& at);
    [[nodiscard]] std::optional<std::pair<std::size_t, real::logs::WordMeaning>> selection() const;
    void assignMeaning(const std::string& meaning);
    void replaceText(const QString& text);
    void applyMapping();
    void showSamples();
    void showPreview();
    void showMappingError(const Error& error);
    void showStatus(const QString& text, const char* kind);
    void load();
    void save();

    const common::theme::Theme& m_theme;
    const real::logs::Module& m_module;
    panels::logs::InputsPtr m_inputs;
    QString m_file;
    std::optional<real::logs::Mapping> m_mapping; ///< nullopt while the text has an error
    std::vector<real::logs::SampleLine> m_samples; ///< one for each row of m_lines
    std::pair<std::string, std::uint64_t>
        m_lastMarkedLine; ///< the file and line that was marked last
    common::run::RunView m_preview;
    QTimer m_typing;
    panels::timeline::Canvas* m_canvas = nullptr;
    QPlainTextEdit* m_lines = nullptr;
    QLabel* m_key = nullptr;
    QPlainTextEdit* m_source = nullptr;
    QLabel* m_status = nullptr;
    QMenu* m_meanings = nullptr;
    QPushButton* m_open = nullptr;
};

} // namespace lightcone::dialogs::general
