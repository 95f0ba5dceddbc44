#pragma once

#include "views/common/theme/theme.h"
#include "views/panels/logs/log_digest.h"

#include <QLabel>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QToolButton>

#include <string>
#include <vector>

namespace lightcone::panels::logs {

/// Shows the log line of the event at the cursor, with the surrounding lines of its file. A click
/// on a line moves the cursor to its event. The view also lists the lines that could not be parsed.
class LogLinesView final : public QWidget
{
    Q_OBJECT

public:
    LogLinesView(const common::theme::Theme& theme, common::run::RunView& run,
                 const LogDigester& digester, QWidget* parent = nullptr);

    void showUnparsed() { m_unparsedButton->setChecked(true); }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void restart();
    void reloadDigest();
    void followCursor();
    void listUnparsed();
    void showLine(const std::string& file, std::uint64_t line);
    void load(const LogFile& file, std::uint64_t line);
    void goToLine(int row);

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    const LogDigester& m_digester;
    QLabel* m_location;
    QToolButton* m_unparsedButton;
    QPlainTextEdit* m_text;
    QListWidget* m_unparsed;
    const LogFile* m_file = nullptr; ///< points into the digest
    std::string m_fileName;
    std::vector<std::uint64_t> m_rows; ///< the line number of each row of m_text
    EventId m_followed{};
    /// True while this panel moves the cursor; the text then does not scroll.
    bool m_clicked = false;
};

} // namespace lightcone::panels::logs
