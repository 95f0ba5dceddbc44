#pragma once

#include <QDialog>
#include <QString>
#include <QUrl>

#include <vector>

class QPushButton;
class QTextBrowser;

namespace lightcone::dialogs::general {

/// Shows the manual. It follows links to pages, headings and sample files, and goes back.
class ManualViewer final : public QDialog
{
    Q_OBJECT

public:
    ManualViewer(QString folder, QWidget& window);

    /// Shows a page such as "reference/cli.md#find". Returns false if the file or the heading is
    /// missing.
    bool showPage(const QString& page);

private:
    struct HistoryEntry
    {
        QUrl url;
        int scrolled = 0;
    };

    bool followLink(const QUrl& link);
    void goBack();
    bool load(const QUrl& place);
    bool scrollToHeading(const QString& anchor);
    void scrollTo(int top);

    QString m_folder;
    QTextBrowser* m_text;
    QPushButton* m_back;
    QUrl m_url;
    std::vector<HistoryEntry> m_history; ///< the pages that Back returns to
};

/// Shows a page of the manual in `folder`, beside the window. A window has one viewer.
void showManual(const QString& folder, const QString& page, QWidget& window);

} // namespace lightcone::dialogs::general
