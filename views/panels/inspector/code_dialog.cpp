#include "views/panels/inspector/code_dialog.h"

#include "views/common/theme/text.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QSyntaxHighlighter>
#include <QVBoxLayout>

namespace lightcone::panels::inspector {
namespace {

class CodeHighlighter final : public QSyntaxHighlighter
{
public:
    CodeHighlighter(const common::theme::Theme& theme, QTextDocument* document)
        : QSyntaxHighlighter(document)
        , m_theme(theme)
    {
    }

protected:
    void highlightBlock(const QString& line) override
    {
        using render::ColorRole;
        static const QRegularExpression parts(
            QStringLiteral("(//.*)|(\"(?:[^\"\\\\]|\\\\.)*\")|"
                           "\\b(if|else|for|while|switch|case|break|continue|return)\\b"));
        constexpr std::array colors{ColorRole::Text, ColorRole::Muted, ColorRole::Good,
                                    ColorRole::Strong};
        for (const auto& match : parts.globalMatch(line)) {
            setFormat(
                static_cast<int>(match.capturedStart()), static_cast<int>(match.capturedLength()),
                m_theme.colorOf(colors.at(static_cast<std::size_t>(match.lastCapturedIndex()))));
        }
    }

private:
    const common::theme::Theme& m_theme;
};

} // namespace

CodeDialog::CodeDialog(const common::theme::Theme& theme, const QString& rule,
                       std::vector<session::RuleSourceLocation> places, QWidget* parent)
    : QDialog(parent)
    , m_theme(theme)
    , m_locations(std::move(places))
    , m_code(new QPlainTextEdit(this))
{
    setWindowTitle(tr("Source code of this rule"));
    setAttribute(Qt::WA_DeleteOnClose);
    resize(840, 600);
    auto* title = new QLabel(rule, this);
    title->setTextFormat(Qt::PlainText);
    title->setProperty("kind", "title");
    title->setWordWrap(true);
    auto* choice = new QComboBox(this);
    choice->setAccessibleName(tr("Source locations"));
    for (const auto& place : m_locations) {
        choice->addItem(tr("%1, line %2 (%3 of %4)")
                            .arg(q(place.file))
                            .arg(place.line)
                            .arg(choice->count() + 1)
                            .arg(m_locations.size()));
    }
    m_code->setAccessibleName(windowTitle());
    m_code->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_code->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_code->setFont(theme.font(render::Typeface::Data, common::theme::FontSize::body));
    auto* colours = new CodeHighlighter(theme, m_code->document());
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    auto* foot = new QHBoxLayout;
    foot->addWidget(choice);
    foot->addWidget(buttons, 1);
    auto* column = new QVBoxLayout(this);
    column->addWidget(title);
    column->addWidget(m_code, 1);
    column->addLayout(foot);
    connect(&theme, &common::theme::Theme::changed, colours, &QSyntaxHighlighter::rehighlight);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(choice, &QComboBox::currentIndexChanged, this, &CodeDialog::showLocation);
    showLocation(0);
}

void CodeDialog::showEvent(QShowEvent* event)
{
    QDialog::showEvent(event);
    m_code->centerCursor();
}

void CodeDialog::showLocation(int index)
{
    const auto& place = m_locations.at(static_cast<std::size_t>(index));
    m_code->setPlainText(q(place.text));
    QTextEdit::ExtraSelection highlighted;
    highlighted.cursor =
        QTextCursor(m_code->document()->findBlockByNumber(static_cast<int>(place.line) - 1));
    highlighted.format.setBackground(m_theme.colorOf(render::ColorRole::Calm, 0.2));
    highlighted.format.setProperty(QTextFormat::FullWidthSelection, true);
    m_code->setExtraSelections({highlighted});
    m_code->setTextCursor(highlighted.cursor);
    m_code->centerCursor();
}

} // namespace lightcone::panels::inspector
